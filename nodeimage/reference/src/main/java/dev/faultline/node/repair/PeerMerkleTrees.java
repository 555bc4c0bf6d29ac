package dev.faultline.node.repair;

import dev.faultline.node.datum.Datum;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One Merkle tree per peer, over the keys that both nodes own. Dynamo keeps one per token range instead. Here a write
 * updates one tree for each other owner, but two nodes need one comparison however many ranges they share.
 */
final class PeerMerkleTrees {
    private static final MerkleTree EMPTY = new MerkleTree();

    private final int self;
    private final Copies copies;
    private final Map<Integer, MerkleTree> trees = new HashMap<>();
    private boolean built;

    PeerMerkleTrees(int self, Copies copies) {
        this.self = self;
        this.copies = copies;
    }

    /** The tree of what is shared with a node. */
    MerkleTree with(int peer) {
        if (!built) {
            built = true;
            copies.held().forEach(this::changed);
        }
        return trees.getOrDefault(peer, EMPTY);
    }

    void changed(String key, @Nullable Datum now) {
        if (!built) {
            return;
        }
        Set<Integer> holders = copies.holders(key);
        if (!holders.contains(self)) {
            return;
        }
        Long digest = now == null ? null : (Long) MerkleTree.digest(key, now);
        for (int holder : holders) {
            if (holder != self) {
                trees.computeIfAbsent(holder, none -> new MerkleTree()).set(key, digest);
            }
        }
    }

    /** Discards the trees. They are rebuilt lazily, because ownership often changes several times in a row. */
    void moved() {
        built = false;
        trees.clear();
    }
}
