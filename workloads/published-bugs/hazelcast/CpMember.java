import com.hazelcast.config.Config;
import com.hazelcast.core.IAtomicReference;
import java.util.concurrent.locks.Lock;

/** A member of Hazelcast 3.12, which uses the replacements for the old references, locks and ID generators. */
public class CpMember extends Member {
    @Override
    Config config() {
        Config config = super.config();
        config.getCPSubsystemConfig()
                .setCPMemberCount(3)
                // By default, a member repeats a write whose reply was lost, so the write can take effect twice.
                .setFailOnIndeterminateOperationState(true)
                .getRaftAlgorithmConfig()
                .setLeaderHeartbeatPeriodInMillis(500);
        return config;
    }

    @Override
    IAtomicReference<String> reference(String name) {
        return grid.getCPSubsystem().getAtomicReference(name);
    }

    @Override
    Lock lock(String name) {
        return grid.getCPSubsystem().getLock(name);
    }

    @Override
    long newId(String generator) {
        return grid.getFlakeIdGenerator(generator).newId();
    }
}
