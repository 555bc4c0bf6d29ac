package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Losses;
import dev.faultline.checkers.verdict.TellsLosses;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Logs as Kafka has them: a message that is sent gets an offset, and who polls is given messages in the order of their offsets, each
 * time those that follow. {@code send [key value]} is answered by {@code [key [offset value]]}, {@code poll} by {@code {key [[offset
 * value] ...]}}; {@code txn} has both as steps, {@code [[:send key value] [:poll]]}. {@code assign} and {@code subscribe} of keys say what
 * a process polls from then on. Each message is sent to a key once. {@code read} of keys, answered as a poll is, returns all
 * that these logs hold; a history need not have one.
 *
 * <p>INVALID when there is any {@link LogAnomaly}. Offsets may have gaps, as transactions leave them. Acknowledged messages behind the
 * last offset that was polled are not lost but <em>unseen</em>, and counted, unless a later read lacks them.
 * UNKNOWN when no poll returned anything.
 *
 * <p>Near-linear in the number of messages.
 */
public final class LogChecker implements Checker, TellsLosses {
    private final Set<LogAnomaly> allowed;
    private final boolean subscribersStay;

    /** A check for all anomalies; consumers that subscribed may skip and go back between polls, as partitions move among them. */
    public LogChecker() {
        this(Set.of(), false);
    }

    private LogChecker(Set<LogAnomaly> allowed, boolean subscribersStay) {
        this.allowed = allowed;
        this.subscribersStay = subscribersStay;
    }

    /** The same where the system does not promise that there are none of these: they are only counted. */
    public LogChecker allowing(LogAnomaly... anomalies) {
        Set<LogAnomaly> more = new TreeSet<>(allowed);
        more.addAll(Arrays.asList(anomalies));
        return new LogChecker(more, subscribersStay);
    }

    /**
     * The same where consumers that subscribed keep their partitions, as each does that is alone in its group, or where every rebalance is
     * recorded: the event that ended a call has {@code :rebalance-log [{:keys [key ...]} ...]}.
     */
    public LogChecker subscribersStay() {
        return new LogChecker(allowed, true);
    }

    @Override
    public String name() {
        return "log";
    }

    @Override
    public String claim() {
        return "no message was lost, duplicated or out of order";
    }

    @Override
    public Verdict check(History history) {
        return find(history).verdict();
    }

    @Override
    public Finding find(History history) {
        return judged(history).finding();
    }

    @Override
    public Optional<Losses> losses(History history) {
        return judged(history).losses();
    }

    private record Judged(Finding finding, Optional<Losses> losses) {}

    private Judged judged(History history) {
        try {
            return judge(history);
        } catch (MalformedOperation e) {
            return unknown(String.valueOf(e.getMessage()));
        }
    }

    private Judged unknown(String cause) {
        return new Judged(new Finding(name(), new Unknown(cause), Map.of()), Optional.empty());
    }

    private Judged judge(History history) {
        List<Operation> operations = history.operations();
        if (operations.isEmpty()) {
            return unknown("there is no operation");
        }
        LogBreaches breaches = new LogBreaches();
        Logs logs = Logs.of(operations, breaches);
        Consumers consumers = Consumers.follow(history, logs, breaches, subscribersStay);
        LostMessages lost = new LostMessages(history, consumers.abandoned(), breaches);
        lost.find(logs.all());
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("keys", logs.all().size());
        details.put("acknowledged", logs.count(message -> message.acknowledged));
        long polled = logs.count(message -> message.polledBy != PartitionLog.NOBODY);
        details.put("polled", polled);
        details.put("polled more than once", logs.count(message -> message.polls > 1));
        details.put("unseen", lost.unseen());
        for (LogAnomaly anomaly : LogAnomaly.values()) {
            details.put(anomaly.word(), breaches.count(anomaly));
        }
        details.put("skips and steps back under subscribe", consumers.excused());
        return new Judged(new Finding(name(), verdict(breaches, polled), details), lost.losses());
    }

    private Verdict verdict(LogBreaches breaches, long polled) {
        List<LogAnomaly> found = Arrays.stream(LogAnomaly.values())
                .filter(anomaly -> breaches.count(anomaly) > 0 && !allowed.contains(anomaly))
                .toList();
        if (!found.isEmpty()) {
            return Verdict.invalid(new LogWitness(breaches, found));
        }
        return polled == 0 ? Verdict.unknown("no poll returned a message") : Verdict.valid();
    }
}
