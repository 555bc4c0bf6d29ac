package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionNameTranslatorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raise --recovery-time or --rate.          | raise recoveryTime() or rate().
            (add --faults kill@GROUP)                 | (add faults("kill@GROUP"))
            pass --option final-reads=agree, or       | pass option("final-reads", "agree"), or
            such as --objective 'backup-lag<30s'.     | such as objectives("backup-lag<30s").
            the check "a --rate" needs more --memory  | the check "a --rate" needs more --memory
            """)
    void options_become_methods_and_other_text_stays(String advice, String expected) {
        assertThat(OptionNameTranslator.in(advice)).isEqualTo(expected);
    }
}
