package dev.faultline.checkers.model;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A link of a persistent list that points back to {@link #ROOT}, which lets the states of queues and stacks share
 * structure. Each link stores a hash of the prefix that ends with it, and a jump pointer that reaches any earlier link
 * in a logarithmic number of steps (Myers, "An applicative random-access stack", 1983).
 */
final class PersistentList {
    static final PersistentList ROOT = new PersistentList();

    /** The factor of the polynomial hash; odd. */
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    final @Nullable Object value;
    final int depth;

    /** The root points at itself. */
    private final PersistentList before;

    private final PersistentList jump;
    private final long hash;

    private PersistentList() {
        this.value = null;
        this.depth = 0;
        this.before = this;
        this.jump = this;
        this.hash = 0;
    }

    private PersistentList(PersistentList before, @Nullable Object value) {
        this.value = value;
        this.depth = before.depth + 1;
        this.before = before;
        PersistentList skipped = before.jump;
        this.jump = before.depth - skipped.depth == skipped.depth - skipped.jump.depth ? skipped.jump : before;
        this.hash = before.hash * FACTOR + 1 + Objects.hashCode(value);
    }

    PersistentList then(@Nullable Object next) {
        return new PersistentList(this, next);
    }

    PersistentList before() {
        return before;
    }

    /** The link at that depth, which is at most this one's. */
    PersistentList at(int wanted) {
        PersistentList link = this;
        while (link.depth > wanted) {
            link = link.jump.depth >= wanted ? link.jump : link.before;
        }
        return link;
    }

    /** Hashes the values after {@code start}, which must be a link of this chain, up to and including this link. */
    int hashSince(PersistentList start) {
        long factor = FACTOR;
        long power = 1;
        for (int left = depth - start.depth; left > 0; left >>= 1) {
            if ((left & 1) == 1) {
                power *= factor;
            }
            factor *= factor;
        }
        return Long.hashCode(hash - start.hash * power);
    }

    /** Whether the last {@code count} values of both chains are equal. The comparison stops at a shared link. */
    static boolean sameLast(int count, PersistentList a, PersistentList b) {
        PersistentList left = a;
        PersistentList right = b;
        for (int i = 0; i < count && left != right; i++) {
            if (!Objects.equals(left.value, right.value)) {
                return false;
            }
            left = left.before;
            right = right.before;
        }
        return true;
    }
}
