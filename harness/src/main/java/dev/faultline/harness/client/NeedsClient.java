package dev.faultline.harness.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares which client interface a {@link Workload} calls, so that an application can be its client. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface NeedsClient {
    /**
     * The interfaces through which a system offers such a client, such as {@code Sets.Offered}. Each is nested in its
     * client interface. The last one whose client interface the application implements is used.
     */
    Class<?>[] value();
}
