package dev.faultline.clients.internal;

import dev.faultline.clients.ClientScheme;

/** A scheme whose clients accept a login and TLS. */
public interface SecuredScheme extends ClientScheme {
    @Override
    default boolean takesLogin() {
        return true;
    }

    @Override
    default boolean takesTls() {
        return true;
    }
}
