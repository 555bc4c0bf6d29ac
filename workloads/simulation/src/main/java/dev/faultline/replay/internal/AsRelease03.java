package dev.faultline.replay.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.harness.option.internal.OldReplay;
import dev.faultline.harness.store.Format;

/**
 * Upgrades a {@code replay.json} from format 2. Its command relied on the generators and the timing of release 0.3, and
 * the upgraded command asks for them.
 */
public final class AsRelease03 implements Format.Upgrade {
    @Override
    public void upgrade(ObjectNode file) {
        if (file.get("words") instanceof ArrayNode command) {
            command.add("--option").add(OldReplay.OPTION.name() + "=" + OldReplay.OPTION.preset());
        }
    }
}
