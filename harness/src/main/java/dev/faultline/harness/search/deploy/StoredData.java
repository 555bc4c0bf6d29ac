package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.JourneyReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The data with which the old version is filled before its migration is interrupted. */
interface StoredData {
    /**
     * A request of {@link #exercise}, which is the same after each upgrade.
     *
     * @param round tells apart the requests with the same position
     */
    record Question(int round, int position, String title) {}

    /** Says whether a read is to be sent again. */
    interface Patience {
        Patience NONE = (question, reply, again) -> reply;

        /** Returns the reply that counts. */
        JourneyReply settle(Question question, JourneyReply reply, Supplier<JourneyReply> again);
    }

    /** Writes it to the old version, and returns what was written, in a few words. */
    String fill();

    /** Reads it, and then writes more. The replies are in the order of their requests. */
    Map<Question, JourneyReply> exercise(Patience patience);

    /** The first of these replies that shows a request not to be served. */
    Optional<WrongReply> firstFailure(Map<Question, JourneyReply> replies);

    /** Whether some of these replies show what was written to the old version, if the workload can show that at all. */
    boolean showsFill(Map<Question, JourneyReply> replies);

    /** Follows an undisturbed exercise, and returns the fields of each question that depend on how much has been written, such as IDs. */
    Function<Question, Set<String>> learnVaryingFields();

    /** What a passed trial does not show. */
    default List<String> warnings() {
        return List.of();
    }
}
