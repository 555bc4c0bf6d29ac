package dev.faultline.harness.search.callpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.call.CallPoint;
import dev.faultline.harness.relay.CallLink;
import dev.faultline.harness.relay.CallMessage;
import dev.faultline.harness.relay.Durability;
import dev.faultline.harness.relay.Footprint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A call is written as its kind and its tables, of which {@code *} is unknown. A {@code write} is outside any transaction, and a {@code miss}
 * is a later write that changes nothing. A number after {@code @} is the connection.
 */
class RacePointsTest {
    private static final CallLink LINK = new CallLink("api", "db", "n1", "n2");
    private static final Map<String, Durability> KINDS = Map.of(
            "read", Durability.READ,
            "write", Durability.DURABLE,
            "first", Durability.FIRST_WRITE,
            "later", Durability.LATER_WRITE,
            "miss", Durability.LATER_WRITE,
            "commit", Durability.COMMIT);

    private static Map<CallPoint, CallMessage> calls(String text) {
        OperationTrace trace = new OperationTrace("api");
        for (String call : text.split(", ", -1)) {
            String[] parts = (call + "@0").split("@", -1);
            List<String> words = List.of(parts[0].split(" ", -1));
            String kind = words.get(0);
            Set<String> tables = Set.copyOf(words.subList(1, words.size()));
            Footprint footprint =
                    kind.equals("read") ? new Footprint(tables, Set.of()) : new Footprint(Set.of(), tables);
            String name = kind.equals("commit") ? kind : parts[0];
            int connection = Integer.parseInt(parts[1]);
            for (String result : List.of("", kind.equals("miss") ? CallMessage.EMPTY : CallMessage.OK)) {
                trace.add(new CallMessage(
                        LINK, name, List.of(kind), 0, KINDS.get(kind), result, 0, footprint, connection, List.of()));
            }
        }
        return trace.points();
    }

    private static String text(List<RacePoints.Point> points) {
        return points.stream()
                .map(point -> point.point().text().replace("before api/db ", ""))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a check and then a write       | read a, write a                          | write a          | write a
            no common table                | read a, write a                          | read b, write b  | ''
            only common reads              | read a, write b                          | read a, write c  | ''
            a conflict only before         | read a, write b                          | write a          | ''
            a conflict only after          | read b, write a                          | write a          | ''
            write skew                     | read a, write b                          | read b, write a  | write b
            a read between two writes      | write a, write b                         | read a, read b   | write b
            a read after a first write     | first a, read b, later b, commit a b     | write b          | later b, commit
            a stale value for other tables | first a, read b, later c, commit a c     | read c, write b  | later c
            a stale value before a commit  | first a, read b, commit a                | read a, write b  | commit
            writes that a commit hides     | first a, later b, commit a b             | read a, read b   | ''
            an update that finds no row    | first a, miss b, later b, commit a b     | write b          | later b, commit
            a lock that is released early  | first a, write lock, later b, commit a b | write lock b     | later b, commit
            an unknown read                | read *, write a                          | write a          | write a
            an unknown rival               | read a, write b                          | write *          | write b
            first writes come first        | first a, commit a, write b               | write a, write b | write b, commit
            """)
    void a_request_is_held_between_calls_that_conflict_with_its_rival(
            String name, String held, String rival, String expected) {
        assertThat(text(RacePoints.against(calls(held), calls(rival).values()))).isEqualTo(expected);
    }

    @Test
    void a_copy_meets_every_first_write_and_the_other_kinds_of_point() {
        assertThat(text(RacePoints.againstCopy(calls("first a, later c, read b, later b, commit a b c, write d"))))
                .isEqualTo("first a, write d, later b, commit");
    }

    @Test
    void the_points_of_a_transaction_share_its_number_on_any_connection() {
        List<RacePoints.Point> points = RacePoints.againstCopy(
                calls("first a@1, first b@2, write c@3, commit a@1, commit b@4, first d@1, first e@1"));

        assertThat(text(points)).isEqualTo("first a, first b, write c, first d, first e, commit, commit 2");
        assertThat(points).extracting(RacePoints.Point::transaction).containsExactly(1, 2, 3, 4, 4, 1, 2);
        assertThat(points)
                .extracting(RacePoints.Point::beginsWrites)
                .containsExactly(true, true, true, true, true, false, false);
    }

    @Test
    void the_writes_of_reads_are_dropped_with_their_commit_and_the_other_points_keep_their_names() {
        Map<CallPoint, CallMessage> own = RacePoints.without(
                calls("first token, commit token, first a, commit a"),
                calls("first token, commit token, read a").values());

        assertThat(own.keySet())
                .extracting(CallPoint::text)
                .containsExactly(
                        "before api/db first a",
                        "after api/db first a",
                        "before api/db commit 2",
                        "after api/db commit 2");
    }

    @Test
    void a_write_that_reads_make_too_stays_if_it_may_carry_the_result_into_a_cache() {
        Map<CallPoint, CallMessage> own = RacePoints.without(
                calls("read a, write a, write cache"),
                calls("read a, write cache").values());

        assertThat(text(RacePoints.againstCopy(own))).isEqualTo("write a, write cache");
    }

    @Test
    void the_next_write_takes_the_place_of_a_dropped_first_write() {
        Map<CallPoint, CallMessage> own = RacePoints.without(
                calls("first token, later a, commit token a"),
                calls("first token, commit token").values());

        assertThat(text(RacePoints.againstCopy(own))).isEqualTo("later a, commit");
        assertThat(RacePoints.against(own, calls("write token").values())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write *, write a | write *
            read a, write a  | write a
            """)
    void an_unknown_call_and_the_only_write_stay_although_reads_make_them(String held, String ofReads) {
        assertThat(RacePoints.without(calls(held), calls(ofReads).values())).isEqualTo(calls(held));
    }
}
