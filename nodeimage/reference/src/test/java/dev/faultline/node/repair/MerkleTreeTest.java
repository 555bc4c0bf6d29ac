package dev.faultline.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MerkleTreeTest {

    private static SortedMap<String, Long> within(HashRange range, Map<String, Long> all) {
        SortedMap<String, Long> some = new TreeMap<>(all);
        some.keySet().removeIf(key -> !range.holds(MerkleTree.hash(key)));
        return some;
    }

    private static HashRange range(Random random) {
        HashRange range = HashRange.ALL;
        for (int digits = random.nextInt(5); digits > 0; digits--) {
            range = range.part(random.nextInt(HashRange.PARTS));
        }
        return range;
    }

    @Test
    void every_range_has_the_digest_of_its_keys_after_whatever_changes() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int keys = 1 << random.nextInt(11);
            MerkleTree tree = new MerkleTree();
            Map<String, Long> model = new TreeMap<>();
            for (int step = 0; step < 1_500; step++) {
                String key = "k" + random.nextInt(keys);
                // At times most are there, at times most are gone.
                if (random.nextInt(1_500) < step) {
                    model.remove(key);
                    tree.set(key, null);
                } else {
                    long digest = random.nextLong();
                    model.put(key, digest);
                    tree.set(key, digest);
                }
                if (step % 50 == 0) {
                    HashRange range = range(random);
                    SortedMap<String, Long> some = within(range, model);
                    assertThat(tree.keys(range)).as("seed %s", seed).isEqualTo(some);
                    assertThat(tree.count(range)).isEqualTo(some.size());
                    assertThat(tree.digest(range))
                            .isEqualTo(some.values().stream()
                                    .mapToLong(each -> each)
                                    .sum());
                }
            }
        }
    }

    @Test
    void trees_of_the_same_copies_are_the_same_in_whatever_order_they_came() {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            keys.add("k" + i);
        }
        MerkleTree one = new MerkleTree();
        keys.forEach(key -> one.set(key, MerkleTree.hash(key)));
        Collections.shuffle(keys, new Random(1));
        MerkleTree other = new MerkleTree();
        keys.forEach(key -> other.set(key, 1L));
        keys.forEach(key -> other.set(key, MerkleTree.hash(key)));
        Random random = new Random(2);
        for (int i = 0; i < 1_000; i++) {
            HashRange range = range(random);
            assertThat(one.digest(range)).isEqualTo(other.digest(range));
        }
        assertThat(one.count(HashRange.ALL)).isEqualTo(5_000);
    }
}
