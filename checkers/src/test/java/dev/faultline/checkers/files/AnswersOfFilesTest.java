package dev.faultline.checkers.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswersOfFilesTest {
    @Test
    void a_read_in_which_every_record_is_wrong_has_one_breach_of_each_kind() {
        List<Event> events = new ArrayList<>(List.of(Event.invoke(0, "create", "d/f"), Event.ok(0, "create", "d/f")));
        List<Long> read = new ArrayList<>();
        for (long record = 1; record <= 50; record++) {
            events.add(Event.invoke(0, "append", List.of("d/f", record)));
            events.add(Event.ok(0, "append", List.of("d/f", record)));
            read.addAll(0, List.of(2 * record, -record));
        }
        events.addAll(List.of(Event.invoke(1, "read", List.of("d/f", "")), Event.ok(1, "read", List.of("d/f", read))));
        assertThat(FileResultCheck.breaches(
                        DirectoryHistory.allOf(History.of(events)).get(0)))
                .extracting(FileViolation::kind)
                .containsExactly(
                        FileViolation.Kind.UNFOUNDED, FileViolation.Kind.CONFLICTING, FileViolation.Kind.STALE);
    }
}
