package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import java.util.SortedSet;

/** A member is killed and loses its container and its volumes; later it starts empty, at the same name and address. */
public record RebuildMember(SortedSet<String> targets) implements Fault {
    public RebuildMember {
        targets = Fault.frozen(targets);
    }

    @Override
    public String kind() {
        return MembershipChange.NAME;
    }

    @Override
    public String shape() {
        return MemberRebuild.SHAPE;
    }

    @Override
    public String summary() {
        return "rebuild " + String.join(" ", targets) + " without its data";
    }

    @Override
    public SortedSet<String> stopped() {
        return targets;
    }

    @Override
    public SortedSet<String> restarted() {
        return targets;
    }

    /** A run injects it through its {@link EmptiedMembers}, which knows the earlier ones. */
    @Override
    public Injection inject(Field field) {
        return new EmptiedMembers().inject(this, field);
    }
}
