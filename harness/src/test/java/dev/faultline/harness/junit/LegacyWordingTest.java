package dev.faultline.harness.junit;

import static dev.faultline.harness.junit.LegacyWording.ARROW;
import static dev.faultline.harness.junit.LegacyWording.EXAMPLE;
import static dev.faultline.harness.junit.LegacyWording.REGEX;

import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

class LegacyWordingTest {
    /** A plain rule is its own example. All rules are applied to it, so a rule that spoils another one fails here. */
    @Test
    void the_example_of_every_rule_translates() {
        SoftAssertions softly = new SoftAssertions();
        for (String file : LegacyWording.FILES) {
            List<String> lines = LegacyWording.lines(file);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                if (line.startsWith(REGEX)) {
                    softly.assertThat(i + 1 < lines.size() ? lines.get(i + 1) : "")
                            .as("%s: the line after %s", file, line)
                            .startsWith(EXAMPLE);
                    continue;
                }
                String[] sides = line.substring(line.startsWith(EXAMPLE) ? EXAMPLE.length() : 0)
                        .split(ARROW, 2);
                List<String> forms = LegacyWording.forms(sides[0]);
                softly.assertThat(forms.get(forms.size() - 1))
                        .as("%s: %s", file, line)
                        .isEqualTo(sides[1]);
            }
        }
        softly.assertAll();
    }
}
