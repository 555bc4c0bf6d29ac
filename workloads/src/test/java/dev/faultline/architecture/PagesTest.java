package dev.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The guide is short, and every page of the manual is easy to reach and has working links. */
class PagesTest {
    private static final int GUIDE_WORDS_MAX = 5_000;

    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.+)$");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```");

    static List<Path> pages() {
        return Manual.pages();
    }

    @Test
    void the_walk_finds_pages_at_every_depth() {
        assertThat(pages())
                .contains(
                        Manual.TOP.resolve("README.md"),
                        Manual.TOP.resolve("results/README.md"),
                        Manual.TOP.resolve("docs/results/verdicts.md"),
                        Manual.TOP.resolve("workloads/src/it/compose/not-run/README.md"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void every_link_leads_to_a_file_and_a_heading(Path page) {
        assertThat(links(page).filter(link -> !leadsSomewhere(page, link)))
                .as("broken links in %s", page)
                .isEmpty();
    }

    @Test
    void every_page_is_within_two_clicks_of_the_readme() {
        Set<Path> reached = new HashSet<>(Set.of(Manual.TOP.resolve("README.md")));
        for (int click = 0; click < 2; click++) {
            for (Path page : pages().stream().filter(reached::contains).toList()) {
                links(page).forEach(link -> reached.add(target(page, link)));
            }
        }
        assertThat(pages().stream().filter(page -> !reached.contains(page)))
                .as("pages to add to docs/README.md")
                .isEmpty();
    }

    @Test
    void the_guide_has_four_short_pages() {
        List<Path> guide = Manual.pages("docs/start");

        assertThat(guide).hasSize(4);
        assertThat(words(guide.stream())).as("words in docs/start").isLessThanOrEqualTo(GUIDE_WORDS_MAX);
    }

    private static long words(Stream<Path> pages) {
        return pages.mapToLong(page -> WORD.matcher(Manual.text(page)).results().count())
                .sum();
    }

    private static Stream<String> links(Path page) {
        return LINK.matcher(prose(page))
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.startsWith("https://"));
    }

    private static Path target(Path page, String link) {
        String file = link.replaceFirst("#.*", "");
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }

    private static boolean leadsSomewhere(Path page, String link) {
        int hash = link.indexOf('#');
        Path target = target(page, link);
        return Files.exists(target) && (hash < 0 || anchors(target).contains(link.substring(hash + 1)));
    }

    private static List<String> anchors(Path page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    /** The page without its code blocks, whose brackets are not links and whose comments are not headings. */
    private static String prose(Path page) {
        return CODE.matcher(Manual.text(page)).replaceAll("");
    }
}
