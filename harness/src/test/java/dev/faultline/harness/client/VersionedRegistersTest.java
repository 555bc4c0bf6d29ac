package dev.faultline.harness.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VersionedRegistersTest {

    /** One register whose version is the number of its writes. */
    private static final class Store implements VersionedRegisters {
        private @Nullable Held held;
        private boolean reachable = true;

        @Override
        public @Nullable Held held(String key) throws IOException {
            if (!reachable) {
                throw new IOException("connection reset");
            }
            return held;
        }

        @Override
        public void write(String key, long value) {
            held = new Held(value, held == null ? 1 : held.version() + 1);
        }

        @Override
        public boolean writeIf(String key, long version, long value) {
            if (held == null || held.version() != version) {
                return false;
            }
            write(key, value);
            return true;
        }

        @Override
        public void close() {}
    }

    private final Store store = new Store();

    @Test
    void values_are_read_and_compared_by_their_versions() throws Exception {
        assertThat(store.read("k")).isNull();
        assertThat(store.compareAndSet("k", 5, 6)).isFalse();
        store.write("k", 5);
        assertThat(store.compareAndSet("k", 5, 6)).isTrue();
        assertThat(store.compareAndSet("k", 5, 7)).isFalse();
        assertThat(store.read("k")).isEqualTo(6);
    }

    @Test
    void a_stale_version_is_no_mismatch_if_a_confirmed_read_shows_the_expected_value() throws Exception {
        VersionedRegisters deposed = new VersionedRegisters() {
            @Override
            public Held held(String key) {
                return new Held(4, 1);
            }

            @Override
            public Long read(String key) {
                return 5L;
            }

            @Override
            public void write(String key, long value) {}

            @Override
            public boolean writeIf(String key, long version, long value) {
                throw new AssertionError("nothing may be written");
            }

            @Override
            public void close() {}
        };
        assertThatThrownBy(() -> deposed.compareAndSet("k", 5, 6))
                .isInstanceOf(DefiniteFailure.class)
                .hasMessageStartingWith("conflict");
        assertThat(deposed.compareAndSet("k", 3, 6)).isFalse();
    }

    @Test
    void when_the_value_cannot_be_had_nothing_was_written() throws Exception {
        store.write("k", 5);
        store.reachable = false;
        assertThatThrownBy(() -> store.compareAndSet("k", 5, 6))
                .isInstanceOf(DefiniteFailure.class)
                .hasMessage("nothing written, as the read before failed: connection reset");
        assertThatThrownBy(() -> store.read("k")).isInstanceOf(IOException.class);
    }
}
