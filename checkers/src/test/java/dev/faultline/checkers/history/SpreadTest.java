package dev.faultline.checkers.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpreadTest {
    private final ValueInterner.Spread spread = new ValueInterner.Spread();

    @Test
    void balances_that_sum_up_to_the_same_are_told_apart_by_their_hashes() {
        long hashes = IntStream.range(0, 10_000)
                .map(i -> spread.hashCode(Map.of(0L, (long) i, 1L, 10_000L - i)))
                .distinct()
                .count();

        assertThat(hashes).isGreaterThan(9_990);
    }

    @Test
    void equal_maps_have_equal_hashes_in_whatever_order_they_were_made() {
        Map<Object, Object> one = new LinkedHashMap<>(Map.of("a", 1L));
        one.put("b", 2L);
        Map<Object, Object> other = new HashMap<>(Map.of("b", 2L));
        other.put("a", 1L);

        assertThat(spread.hashCode(one)).isEqualTo(spread.hashCode(other));
        assertThat(spread.equals(one, other)).isTrue();
        assertThat(spread.hashCode(null)).isZero();
    }
}
