package dev.faultline.checkers.catalog;

import dev.faultline.checkers.history.Functions;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.promise.Promises;
import dev.faultline.checkers.promise.WhatHolds;
import dev.faultline.checkers.sanity.Likeness;
import dev.faultline.checkers.sanity.Substance;
import dev.faultline.checkers.txn.Isolation;
import dev.faultline.checkers.verdict.Verdict;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects the check from the content or format of a history. */
record ModelDetection(CheckOptions given) {
    /** Selects the check for the model that is detected from the history. */
    SelectedChecker detected(History history) {
        Optional<Likeness> likeness = likeness(history);
        if (likeness.isEmpty()) {
            return undetected(history);
        }
        Likeness like = likeness.get();
        KeyBy keys = Objects.requireNonNullElse(given.keyBy(), like.keyBy());
        return given.namingLevel(like.model(), given.about(like.model(), keys, history, given::about), history)
                .takenFor(describe(like, keys));
    }

    /** Detects the model. If the user specified the keys, a map is checked as {@code kv}, key by key. */
    private Optional<Likeness> likeness(History history) {
        return Likeness.of(history)
                .map(like -> like.model().equals("map") && !given.givenKeys().equals(KeyBy.NONE)
                        ? new Likeness("kv", given.givenKeys(), List.of())
                        : like);
    }

    /** The check of every guarantee that applies to the history. */
    SelectedChecker all(History history) {
        Optional<Likeness> likeness = likeness(history);
        if (likeness.isEmpty()) {
            return undetected(history);
        }
        Likeness like = likeness.get();
        KeyBy keys = Objects.requireNonNullElse(given.keyBy(), like.keyBy());
        boolean single =
                NamedCheckers.names().contains(like.model()) && !like.others().contains("set");
        if (single || like.model().equals(ModelCheck.RANGES)) {
            return detected(history); // only one guarantee of this model is checked
        }
        Function<NilReadMeaning, SelectedChecker> all = nil ->
                SelectedChecker.of(new WhatHolds(Promises.of(nil.model(), keys, nil.observed())), UsageHints.NONE);
        return given.about(like.model(), keys, history, all).takenFor(describe(like, keys));
    }

    private static String describe(Likeness like, KeyBy keys) {
        return like.model()
                + (keys.equals(KeyBy.NONE) ? "" : " --key-by " + keys.name())
                + (like.others().isEmpty() ? "" : "; also possible: " + String.join(", ", like.others()));
    }

    private SelectedChecker undetected(History history) {
        String functions = Functions.judged(history).stream().limit(8).collect(Collectors.joining(", "));
        Verdict unknown = functions.isEmpty()
                ? Substance.check(any -> Verdict.valid(), history)
                : Verdict.unknown("no model supports all of " + functions
                        + "; --model selects one, --function NAME=FUNCTION renames a function (such as get=read or"
                        + " incr=increment), --ignore leaves processes out");
        return SelectedChecker.of(any -> unknown, UsageHints.NONE);
    }

    /** Plume's format has transactions on registers, and no order between sessions that a check could rely on. */
    SelectedChecker plume(@Nullable String model, History history) {
        String level = Optional.ofNullable(given.consistency())
                .flatMap(Isolation::named)
                .map(Isolation::word)
                .orElse("");
        boolean needsTimes =
                level.startsWith("strict-") || (level.startsWith("strong-") && !level.startsWith("strong-session-"));
        if (needsTimes || (model != null && !model.equals(ModelCheck.RW_REGISTER))) {
            throw new IllegalArgumentException("Plume's format has no times, so it can be checked only with --model"
                    + " rw-register, at levels up to strong-session-serializable");
        }
        if (given.initial() != null) {
            throw new IllegalArgumentException(
                    "--initial: in Plume's format every key begins at 0, which is read as nil; remove the option");
        }
        SelectedChecker request = given.about(ModelCheck.RW_REGISTER, history);
        return model == null ? request.takenFor(ModelCheck.RW_REGISTER) : request;
    }
}
