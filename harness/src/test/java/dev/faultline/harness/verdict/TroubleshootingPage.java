package dev.faultline.harness.verdict;

import dev.faultline.harness.store.CauseGroup;
import java.nio.file.Path;

/** Writes the manual's troubleshooting page from the causes of a verdict and their remedies. */
final class TroubleshootingPage {
    /** The options, settings, variables and files in a remedy, which is plain text. */
    private static final String CODE = "--option \\S*\\w|--objective '.*'|--[a-z-]+(=\\w+)?"
            + "|when: \\w+|quorum(?= and calls)|(?<=quorum and )calls|eventually(?= check)|pod-delete"
            + "|FAULTLINE_\\w+|[\\w-]+\\.(log|edn|jsonl)|restore/";

    private static final String HEAD = """
            # Troubleshooting

            <!-- CauseTest generates this page from Cause and TroubleshootingPage. -->

            Each cause in `verdict.json` has a `code`, a `sentence` and a `remedy`. Codes do not change between releases, and `incident` is in two groups.

            ## The test does not start

            Run `./faultline doctor` to check the machine, and `./faultline init --check` to check a Compose file.
            """;

    private static final String INVALID = """

            ## Why a run is INVALID

            Before you report a bug, [rule out mistakes in the test](../start/reading-a-failure.md#3-rule-out-a-mistake-in-the-test).
            """;

    /** A common failure before the load starts, with a part of its message and the class that prints it. */
    enum Failure {
        NO_ENGINE(
                "no Docker engine answers",
                "harness",
                "harness/cluster/docker/Engine",
                "Faultline cannot connect to the Docker daemon. Start it, or set `DOCKER_HOST` to its address."),
        NO_PERMISSION(
                "this user may not access the Docker socket",
                "nodeimage/provision",
                "nodeimage/provision/EngineSetup",
                "Run `sudo usermod -aG docker $USER` and log in again."),
        NO_IMAGE(
                "is not present locally and cannot be pulled",
                "harness",
                "harness/cluster/container/ImagePull",
                "Check the image's name, and fetch it with `docker pull` or build it. A private registry needs `docker login` first."),
        NO_PORT(
                "port is missing",
                "workloads/compose",
                "compose/GroupPorts",
                "The service declares no port or several. Set [`port`](../reference/x-faultline.md#port)."),
        EXITED(
                "right after it was started",
                "harness",
                "harness/run/stage/StartupWait",
                "The server exited, and the message ends with its last log lines. Check its command, variables and"
                        + " mounted files. On Kubernetes, in a privileged container or on a rootless engine, the machine's own"
                        + " AppArmor profile for a server applies too, such as Ubuntu's for MySQL."),
        SLOW_MACHINE(
                "did not finish within",
                "harness",
                "harness/cluster/Shell",
                "A command on a node timed out. On a slow or busy machine, set `FAULTLINE_TIMEOUT_FACTOR`, for example to 3."),
        NOT_READY(
                "did not come up within",
                "harness",
                "harness/run/stage/StartupWait",
                "The message names the check that still fails. Check the health check and `port`, or raise"
                        + " [`starts-within`](../reference/x-faultline.md#starts-within). If a dashboard or another tool"
                        + " counts as a node, list the real [`nodes`](../reference/x-faultline.md#nodes).");

        private final String message;
        private final String source;
        private final String remedy;

        Failure(String message, String module, String type, String remedy) {
            this.message = message;
            this.source = "../" + module + "/src/main/java/dev/faultline/" + type + ".java";
            this.remedy = remedy;
        }

        String message() {
            return message;
        }

        Path source() {
            return Path.of(source);
        }
    }

    private TroubleshootingPage() {}

    static String markdown() {
        StringBuilder page = new StringBuilder(HEAD);
        for (Failure failure : Failure.values()) {
            page.append("\n### \"%s\"\n\n%s\n".formatted(failure.message, failure.remedy));
        }
        page.append(INVALID);
        causes(page, null);
        for (CauseGroup group : CauseGroup.values()) {
            page.append("\n## UNKNOWN: %s\n".formatted(group.sentence()));
            causes(page, group);
        }
        return page.toString();
    }

    private static void causes(StringBuilder page, CauseGroup group) {
        for (Cause cause : Cause.values()) {
            if (cause.group() == group) {
                String remedy = cause.remedy().replaceAll(CODE, "`$0`");
                page.append("\n### %s\n\n%s\n".formatted(cause.code(), (symptom(cause) + " " + remedy).strip()));
            }
        }
    }

    /** What happened. It is empty if the remedy says so itself. */
    private static String symptom(Cause cause) {
        return switch (cause) {
            case VIOLATION -> "The history breaks the workload's guarantee.";
            case CANNOT_START ->
                "A node [kept exiting](../faults/crash-points.md#a-node-that-cannot-start) after a kill or a power failure.";
            case CRASH_AFTER_TRAP ->
                "A node [exited after a trap](../faults/call-points.md#crashes) at a call, and did so again on a fresh stack.";
            case UNUSABLE_AFTER_TRAP ->
                "After a trap at a call, [new operations kept failing](../faults/call-points.md#crashes), also on a fresh stack.";
            case DEPLOYMENT_FAILED -> "A [claim of a deployment](verdicts.md#searches-of-a-deployment) failed.";
            case UPGRADE_FAILED ->
                "During an [upgrade](../faults/catalog.md#upgrade), a job or the new version failed, or the old version did where it must work.";
            case UPGRADE_UNDECIDED ->
                "The requests during an [upgrade](../faults/catalog.md#upgrade) neither showed nor refuted one of its claims.";
            case MIGRATION_FAILED ->
                "After a kill or a second replica during its migration, the new version did not start, or its data was wrong.";
            case NO_MIGRATION -> "The upgrade made no durable call.";
            case DEPLOYMENT_UNDECIDED ->
                "A control failed, a failure did not recur, a call did not come, or the search of a deployment ended early.";
            case REBUILD_UNDECLARED ->
                "A [rebuilt member](../faults/catalog.md#membership) exited, or did not catch up.";
            case REBUILD_COMMAND_FAILED -> "A command that changes the membership kept failing.";
            case NOT_REJOINED ->
                "A [rebuilt member](../faults/catalog.md#membership) exited or did not catch up, after the declared steps.";
            case CHECK_UNANSWERED -> "A check gave no answer after the recovery.";
            case CHECK_NEVER_HELD -> "A `sometimes` check was never true.";
            case FATAL_LOG -> "A node logged a [fatal message](verdicts.md#fatal-log-messages), such as a panic.";
            case CORRUPT_VALUE -> "A read returned a value that no client wrote.";
            case REPLICAS_DIFFER -> "The final reads still differ after `--recovery-time`.";
            case STAYED_OVERLOADED -> "The system did not recover from [overload](../drills/load.md).";
            case BAD_BACKUP -> "The [restored data](../drills/backup.md) is wrong.";
            case OBJECTIVE_MISSED -> "A [metric](metrics.md) is outside its bound.";
            case MAY_BE_STALE -> "The final reads show a wrong state, but may be stale.";
            case CHECKER_LIMIT -> "The checker ran out of time or memory.";
            case UNDECLARED_BEHAVIOR ->
                "A released [lock](../your-system/testcontainers.md#locks) was freed late, or a job's runs overlapped in a fault.";
            case DISK_UNUSED -> "A run with disk faults saw no change in any data directory.";
            case FAULTS_REFUSED -> "Kubernetes refused every fault.";
            case JOURNEY_FAILS -> "A [journey](../your-system/journeys.md) failed before any fault.";
            case STRAY_WRITES ->
                "A call that writes came with the healthy replays of a [journey](../your-system/journeys.md#which-steps-write), but no step could be found for it.";
            case OUTSIDE_BLOCKED ->
                "The stack did not serve, and [the fence](../your-system/fence.md) blocked some of its traffic.";
            case CAPPED_LIST -> "The list [seems capped](../your-system/http.md#pagination).";
            case UNHEALTHY_START ->
                "Over a tenth of one kind of request (`--max-errors`) failed before any fault. If none was served, the run ends after the warm-up.";
            case NEVER_SERVED ->
                "A node or a kind of request never succeeded, and the system [declares no such role](verdicts.md#declared-roles).";
            case NO_PROGRESS ->
                "During a fault that left a quorum, nothing or only reads succeeded, or a [share](verdicts.md#declared-roles) kept failing.";
            case LOST_REDUNDANCY -> "A [final failover](verdicts.md#the-final-failover) failed.";
            case START_GIVEN_UP -> "A crash-point search stopped restarting a node that repeated its error.";
            case NOT_RECOVERED -> "The cluster stayed unhealthy after the last fault.";
            case UNREAD_REPLIES -> "The [HTTP client](../your-system/http.md) could not interpret a reply.";
            case LIVE_CHECK_UNCONFIRMED -> "The final check did not confirm the violation that stopped the run.";
            case BACKUP_LAGS -> "The backup lacks more than half of the load before it.";
            case GROUP_NOT_REACHED -> "A `probe` succeeded while a called [group](../your-system/groups.md) was down.";
            case CPU_STARVED -> "The clients had to wait for a processor.";
            case UNREADABLE_HISTORY,
                    NO_FINAL_READ,
                    BAD_CRASH_IMAGE,
                    RELAY_BYPASSED,
                    CALLS_UNDECODED,
                    CALLS_UNTRIED,
                    IMAGES_UNDECIDED,
                    REDUNDANCY_UNDECIDED,
                    BACKUP_UNDECIDED,
                    OVERLOAD_UNDECIDED,
                    OBJECTIVE_UNDECIDED,
                    FAULT_NOT_PROVED,
                    FAULT_MISSING,
                    NEVER_SENT,
                    CHECK_FALSE,
                    NOTHING_TESTED,
                    UNKNOWN_OUTCOMES,
                    UNDECIDED,
                    NEVER_SUCCEEDED,
                    FAULT_WITHOUT_LOAD,
                    LOAD_FAILED,
                    LOAD_WITHOUT_EFFECT,
                    CONTROL_NOT_DETECTED,
                    LOAD_UNOBSERVED,
                    LOAD_MISSED_FAULT,
                    FAULT_NOT_HEALED,
                    NO_PROGRESS_BETWEEN_FAULTS,
                    INCIDENT,
                    CRASH,
                    NO_EVIDENCE,
                    INCOMPLETE_RUN,
                    RULE_FAILED,
                    INTERRUPTED,
                    MEMBER_NOT_SERVING,
                    OUTAGE_AFTER_FAULTS,
                    NO_LOG -> "";
        };
    }
}
