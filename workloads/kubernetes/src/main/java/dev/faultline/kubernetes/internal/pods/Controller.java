package dev.faultline.kubernetes.internal.pods;

import java.util.Locale;

/**
 * A StatefulSet or Deployment whose pods are nodes. It corresponds to a service of a Compose file.
 *
 * @param container the container that runs the system under test
 */
public record Controller(Kind kind, String name, String container) {

    /** The kinds of workload whose pods can be nodes. */
    public enum Kind {
        STATEFULSET,
        DEPLOYMENT
    }

    /** As kubectl writes it, such as {@code statefulset/etcd}. */
    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + "/" + name;
    }
}
