package dev.faultline.harness.report.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.Scale;
import dev.faultline.harness.report.ParsedPage;
import dev.faultline.harness.report.StoredRuns;
import dev.faultline.harness.report.SyntheticRun;
import dev.faultline.harness.report.SyntheticStory;
import dev.faultline.harness.report.page.Page;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.report.stored.RunReader;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.StoryRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The story of a violation on the page. */
class StoryBlockTest {
    private static final String HOSTILE = "</title><script>alert(1)</script>\u202e\u001b\"'";

    @Test
    void a_run_without_a_story_has_no_such_part() throws Exception {
        assertThat(ParsedPage.of(Page.render(SyntheticRun.invalid())).elements("section"))
                .noneMatch(section -> section.getAttribute("id").equals("story"));
    }

    @Test
    void every_message_event_operation_and_fault_has_a_row_with_all_that_is_known_of_it() {
        StoryRecord story = SyntheticStory.staleRead();
        List<SequenceDiagram.Row> rows = SequenceDiagram.of(story).rows();

        assertThat(rows).hasSize(story.entries().size() + 1);
        assertThat(rows)
                .filteredOn(row -> !row.routine())
                .map(row -> String.join("|", row.look(), row.from(), row.to(), row.what(), row.then()))
                .containsSubsequence(
                        "dropped|n3|n4|request vote term 5 last 42/4|NOT RECEIVED: n4 is down",
                        "event|n3|n3|leads: term 5, 3 of 5 votes|",
                        "violation|clients|n1|read 3 → 42|ok at 12.2740, impossible",
                        "fault|||is healed|")
                .noneMatch(row -> row.contains("heartbeat"));
    }

    @Test
    void heartbeats_are_left_out_first_and_the_page_says_how_much_it_has() throws Exception {
        StoryRecord story = SyntheticStory.anything(new Random(2), 3000, List.of("n1", "n2", "n3"));

        assertThat(SequenceDiagram.of(story).rows()).noneMatch(SequenceDiagram.Row::routine);
        assertThat(page(story).text("story")).contains("2,000 of 3,000 entries");
    }

    @Test
    void markup_in_texts_stays_text() throws Exception {
        String html = Page.render(SyntheticRun.invalid().with(SyntheticStory.staleRead(HOSTILE)));
        assertThat(ParsedPage.of(html).programs()).hasSize(1);
        assertThat(html).doesNotContain("\u202e", "\u001b", "<script>alert");
    }

    @Test
    void whatever_a_story_holds_it_is_drawn_and_small() throws Exception {
        List<String> names = IntStream.range(0, 60)
                .mapToObj(i -> i == 7 ? HOSTILE : i == 8 ? "" : "x".repeat(i * 20) + i)
                .toList();
        for (int seed = 0; seed < Scale.of(60); seed++) {
            Random random = new Random(seed);
            List<String> some = names.subList(random.nextInt(9), 10 + random.nextInt(50));
            ParsedPage page = page(SyntheticStory.anything(random, random.nextInt(3) * 2000, some));
            assertThat(page.text("story")).as("seed %d", seed).doesNotContain("could not be rendered");
            assertThat(page.nodes()).as("seed %d", seed).isLessThan(10_000);
        }
    }

    @Test
    void it_is_read_back_from_the_folder_and_one_that_is_broken_leaves_a_gap(@TempDir Path results) throws Exception {
        RunFolder folder = StoredRuns.invalid(results, "2026-11-22T15.30.11");
        Json.write(folder.story(), SyntheticStory.staleRead());
        assertThat(RunReader.read(folder).story()).isEqualTo(SyntheticStory.staleRead());

        Files.writeString(folder.story(), "{\"entries\":[{\"type\":\"message\"}]}");
        ReportInput broken = RunReader.read(folder);
        assertThat(broken.story()).isNull();
        assertThat(broken.gaps()).anyMatch(gap -> gap.startsWith("story.json could not be read"));
    }

    private static ParsedPage page(StoryRecord story) throws Exception {
        return ParsedPage.of(Page.render(SyntheticRun.invalid().with(story)));
    }
}
