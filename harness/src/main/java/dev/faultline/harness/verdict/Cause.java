package dev.faultline.harness.verdict;

import static dev.faultline.harness.store.CauseGroup.MACHINE;
import static dev.faultline.harness.store.CauseGroup.SETUP;
import static dev.faultline.harness.store.CauseGroup.SYSTEM;
import static dev.faultline.harness.store.CauseGroup.TEST;

import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.harness.store.CauseGroup;
import dev.faultline.harness.verdict.explain.CappedList;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Why a run is not VALID, with what the user can do about it. The {@linkplain #code codes} are stored in {@code
 * verdict.json}, so a constant must never be renamed. A remedy never advises switching off the check that failed.
 *
 * <p>A verdict lists its causes in the order of these constants.
 */
public enum Cause {
    VIOLATION("Read the counterexample, and check that the system claims this guarantee. Then shrink the run."),
    CHECK_FALSE("Read the check's output, and the logs of the faults before it. If the rule may be false while work is"
            + " in progress, make it an eventually check."),
    CANNOT_START("Read the node's log. If the node needs longer to start after a crash, raise --recovery-time."),
    CRASH_AFTER_TRAP(
            "Handle the error that the log shows. If the process is meant to exit then, give its service a restart policy."),
    UNUSABLE_AFTER_TRAP(
            "Look for a lock, a connection or a row that the failed request has left behind. If that expires later, raise --recovery-time."),
    DEPLOYMENT_FAILED(
            "Read the wrong fields and the log lines in the report. Split a change that breaks the other version into several releases."),
    UPGRADE_FAILED(
            "Read the log of the version that failed. Split a change that breaks the other version into several releases. If a version"
                    + " only starts slowly, raise x-faultline.starts-within."),
    MIGRATION_FAILED(
            "Read the statement and the log lines in the report. Commit each migration together with its record, or make it safe to repeat."),
    BAD_CRASH_IMAGE("Start the server on the kept image. Check that it claims to survive such a power failure."),
    FATAL_LOG("Read the node's log around this line."),
    CORRUPT_VALUE("Look in the node's log for damaged data. If you wrote the client, check how it decodes values."),
    REPLICAS_DIFFER(
            "Read the logs of the replica that differs. If it needs longer to catch up, raise --recovery-time."),
    STAYED_OVERLOADED("Limit retries with a budget, and drop work whose caller has given up."),
    BAD_BACKUP("Check the backup and restore commands, and read the logs in restore/."),
    OBJECTIVE_MISSED("Find the fault that caused it in the report's timeline, and read the logs of that time."),

    // No other cause can explain these, and they can look like an outage.
    RULE_FAILED(SETUP, "If the exception is not from your own plug-in, please report it as a bug in Faultline."),
    OUTSIDE_BLOCKED(
            SETUP,
            "If the stack needs what was blocked, add a mock of it as a service. If a test may reach the real one, grant it with the"
                    + " setting outside."),
    UNREAD_REPLIES(SETUP, "Correct the client's declaration so that it covers this reply, and run the test again."),
    JOURNEY_FAILS(SETUP, "Correct that step of the journey. It must work on empty volumes, and in every replay."),
    STRAY_WRITES(
            SETUP,
            "Add a read that waits for that work with the key until. If it needs no test, excuse the call with --option background=CALL."),
    REBUILD_UNDECLARED(
            SETUP,
            "Most clusters refuse a member that has lost its data. Declare how it joins with rebuild in x-faultline: run is the"
                    + " command that changes the membership, and environment has the new member's variables."),
    REBUILD_COMMAND_FAILED(
            SETUP,
            "Correct that command of rebuild in x-faultline, which must be safe to repeat. If it needs longer, raise rebuild.timeout."),
    CAPPED_LIST(SETUP, CappedList.REMEDY),
    UNREADABLE_HISTORY(
            SETUP, "The checker does not understand an operation or its result. Correct what the client returns."),
    INTERRUPTED(TEST, "This run was interrupted. Run it again and let it end by itself."),
    INCOMPLETE_RUN(SETUP, "Copy the run's whole directory, or run the test again."),

    // A busy machine can make a sound system fail.
    CPU_STARVED(MACHINE, "Run the test on a machine with less other work, or with a lower --rate."),

    // The system's failures, roughly in the order of a run.
    NOT_REJOINED(
            SYSTEM,
            "Read the new member's log, and compare rebuild in x-faultline with the product's manual. If the catch-up needs"
                    + " longer, raise rebuild.timeout."),
    CRASH(SYSTEM, "A process exited or stopped serving without a fault that explains it. Read its log."),
    START_GIVEN_UP(
            SYSTEM,
            "Repeat the run's last faults with --schedule, which waits for the whole --recovery-time. A hunt does that itself."),
    NEVER_SUCCEEDED(
            SYSTEM,
            "Every kind of operation must succeed at least once. Read its errors in the report, and check"
                    + " that the client implements it. If clients gave up too early, use a longer --op-timeout."),
    UNHEALTHY_START(
            SYSTEM,
            "Look in the logs for the cause of this error. If the load is too heavy, lower --rate or raise"
                    + " --op-timeout. If the system needs longer to warm up, raise --recovery-time. If the error is a lost"
                    + " conflict, make the client report it as one, or raise --max-errors."),
    NEVER_SERVED(
            SYSTEM,
            "Look in the logs for the cause of this error. If a node needs longer to start, raise --recovery-time. If clients gave"
                    + " up too early, use a longer --op-timeout."),
    LOST_REDUNDANCY(
            SYSTEM,
            "Read the logs of the members that did not serve. If a failover needs longer, raise --recovery-time."),
    NO_PROGRESS(
            SYSTEM,
            "The system should have kept serving; the logs and errors show why it did not. If a failover"
                    + " needs longer, raise --recovery-time. If --fault-hold or a schedule sets the duration of the"
                    + " faults, lengthen it. Check that quorum and calls match the design of the system."),
    NO_PROGRESS_BETWEEN_FAULTS(
            SYSTEM,
            "The system needs time to serve between faults. Use a longer --fault-interval, or look in"
                    + " the logs for the reason why it stayed down."),
    NOT_RECOVERED(
            SYSTEM, "Use a longer --recovery-time, or look in the logs for the reason why the system did not recover."),
    OUTAGE_AFTER_FAULTS(
            SYSTEM,
            "The system no longer served as before. Look in the logs for the cause. If it needs longer to"
                    + " recover, raise --recovery-time. If the workload uses up a stock, make it last."),
    MEMBER_NOT_SERVING(
            SYSTEM,
            "Read this member's log, which may continue in the directory probes. If it needs longer, raise --recovery-time. If only one member"
                    + " serves at a time, declare the group's leader or standbys."),
    NO_FINAL_READ(
            SYSTEM,
            "If the final reads timed out, use a longer --op-timeout. Otherwise look in the logs for the"
                    + " cause of their errors."),
    MAY_BE_STALE(
            SYSTEM,
            "If the replicas need longer to catch up, raise --recovery-time. If the system guarantees"
                    + " fresh reads, pass --option final-reads=linearizable, which makes this a violation."),

    // A system that does not serve can cause all the rest.
    LOAD_FAILED(
            SETUP,
            "Read the command's output in own-load-N.log. It must use the address that Faultline gives it, and pass"
                    + " on a healthy system every time that it is repeated."),
    CHECK_UNANSWERED(
            SETUP,
            "Read the check's output in checks.jsonl. If it needs longer, raise its timeout or --recovery-time."),
    FAULT_NOT_HEALED(SETUP, "See faultline.log for why the fault could not be healed."),
    FAULTS_REFUSED(
            SETUP,
            "Allow a disruption in the PodDisruptionBudget, or add a fault that it cannot refuse, such as pod-delete."),
    DISK_UNUSED(
            SETUP,
            "Declare the directory in which the system keeps its data, and check that persistence is" + " turned on."),
    GROUP_NOT_REACHED(SETUP, "Probe a path that needs this group, and that no cache or balancer answers in its place."),
    RELAY_BYPASSED(
            SETUP,
            "Call each service at its own IPv4 address, leave its firewall alone, and keep it off ports 7471 and 8474."),
    CALLS_UNDECODED(
            SETUP,
            "On that link, turn off compression, idle messages or TLS. Faultline reads TLS only outside JUnit, without client certificates, if the server's key is in a PEM file and its name has no underscore. If the link joins the members of a cluster, put them in one group."),
    CALLS_UNTRIED(
            TEST,
            "If the search reached its time limit, raise --time-limit. If a sample was too short, raise --trial-time, or run it again with the same results directory. Otherwise read the report's call points, and the logs after the last trap. If the system recovers slowly, raise --recovery-time."),
    NO_MIGRATION(
            SETUP,
            "Check that the two versions differ in their schema, and that the new one migrates in a job or before it is ready."
                    + " A release without a migration does not need this test."),
    UPGRADE_UNDECIDED(
            TEST,
            "If requests failed, read the logs of both versions. If there were too few, raise --rate or --fault-hold. The old version"
                    + " must have acknowledged writes before the upgrade begins."),
    DEPLOYMENT_UNDECIDED(
            TEST,
            "Read the first tab of the report, and the logs of the last stage. If the search reached its time limit, raise --time-limit."
                    + " If a version starts slowly, raise --recovery-time."),
    IMAGES_UNDECIDED(
            SETUP,
            "The server must keep all its state in its data directory. If it starts slowly, raise --recovery-time and --crash-images."),
    REDUNDANCY_UNDECIDED(
            SETUP, "Read the end of the nodes' logs. If a member needs longer to return, raise --recovery-time."),
    BACKUP_UNDECIDED(
            SETUP, "Check the backup commands, and the logs in restore/. Take the backup in the middle of the load."),
    BACKUP_LAGS(
            SETUP,
            "Check that the backup command copies all data. If such a lag is acceptable, say so with an objective,"
                    + " such as --objective 'backup-lag<30s'."),
    NO_LOG(
            SETUP,
            "Faultline needs a log from every node. If a server logs nothing, raise its log level. Otherwise see"
                    + " faultline.log for why the log could not be collected."),
    LIVE_CHECK_UNCONFIRMED(
            SETUP,
            "The two checks must agree. Please report this as a bug in Faultline, with the run's" + " directory."),
    INCIDENT(
            TEST,
            "The run did not go as planned. If a trigger never fired, compare its pattern with the logs, or raise --time-limit."),
    FAULT_NOT_PROVED(
            TEST,
            "See the report's fault table for why the fault did not take effect. A very short fault may"
                    + " need a longer --fault-hold. The doctor command lists the faults that this machine supports."),
    FAULT_MISSING(TEST, "Use a longer --time-limit or a shorter --fault-interval, so that every fault fits."),
    FAULT_WITHOUT_LOAD(
            TEST,
            "Clients must send requests during every fault. Raise --rate or --time-limit. If a fault came"
                    + " later than planned, leave more time between the faults in the schedule."),
    LOAD_WITHOUT_EFFECT(
            TEST,
            "Add a check with when: sometimes that is false at first, and true once a request of your load has"
                    + " succeeded. If you have one, read the load's output in own-load-N.log."),
    LOAD_MISSED_FAULT(
            TEST,
            "Make the load send requests without long pauses, or use a longer --fault-hold. An endless load must use"
                    + " all of FAULTLINE_ADDRESSES."
                    + " With ChaosContainers, aim faults only at containers that the load uses."),
    NOTHING_TESTED(
            TEST,
            "The run lacks the operations that could show a violation. Check that the system stores what it"
                    + " acknowledges, or use more clients, a higher --rate or a longer --time-limit."),
    NEVER_SENT(TEST, "Use a longer --time-limit or a higher --rate, so that clients send every kind of operation."),
    UNKNOWN_OUTCOMES(
            TEST,
            "Too many operations have an unknown outcome. Use a longer --op-timeout, fewer clients or a"
                    + " shorter run."),
    CHECKER_LIMIT(
            TEST,
            "Use fewer clients and a longer --op-timeout, which make the history easier to check. Or give the"
                    + " checker more room: run the check command on history.edn with more --memory and time."),
    UNDECLARED_BEHAVIOR(
            SETUP,
            "Some systems do this by design. If yours does, add the declaration that the verdict prints. Otherwise, read the logs"
                    + " of that time."),
    UNDECIDED(TEST, "The workload's checker could not decide, for the reason given. Try a longer run or another seed."),
    CHECK_NEVER_HELD(
            TEST,
            "Check that the requests of the load succeed. If the condition is rare, use a longer --time-limit or"
                    + " other faults."),
    CONTROL_NOT_DETECTED(TEST, "Correct the check, or make its control break the rule."),
    LOAD_UNOBSERVED(TEST, "Declare a client, or make the load end by itself and fail on errors."),
    OVERLOAD_UNDECIDED(
            TEST,
            "Begin at a rate that the system can serve, and run longer at that rate after the last burst or"
                    + " fault."),
    OBJECTIVE_UNDECIDED(TEST, "Choose faults, a rate and a time limit that let Faultline measure this objective."),
    NO_EVIDENCE(TEST, "Use a longer --time-limit, and a workload that writes data and reads it back.");

    private final @Nullable CauseGroup group;
    private final String remedy;

    /** A cause of INVALID. */
    Cause(String remedy) {
        this(null, remedy);
    }

    Cause(@Nullable CauseGroup group, String remedy) {
        this.group = group;
        this.remedy = remedy;
    }

    /** The cause that a checker's UNKNOWN stands for. */
    static Cause of(Unknown.Kind kind) {
        return switch (kind) {
            case UNREADABLE -> UNREADABLE_HISTORY;
            case NOTHING_TESTED -> NOTHING_TESTED;
            case NO_FINAL_READ -> NO_FINAL_READ;
            case MAY_BE_STALE -> MAY_BE_STALE;
            case UNKNOWN_OUTCOMES -> UNKNOWN_OUTCOMES;
            case LIMIT -> CHECKER_LIMIT;
            case UNDECLARED -> UNDECLARED_BEHAVIOR;
            case OTHER -> UNDECIDED;
        };
    }

    /** Such as {@code not-recovered}. A crash has always been stored as an incident. */
    /** The name of the cause in {@code verdict.json} and in symptoms. */
    public String code() {
        return (this == CRASH ? INCIDENT : this).name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String remedy() {
        return remedy;
    }

    @Nullable
    CauseGroup group() {
        return group;
    }
}
