package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitoringOptionsTest {
    private static final String RULES = "--scrape 2379 --alert-rules ../../docs/examples/etcd-alerts.yml";

    private static Terminal.Ended dryRun(String options) {
        return Terminal.run(("run --dry-run --faults kill " + options.replace("RULES", RULES)).split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --scrape http://n1:2379                    | --scrape: must be [JOB=][TARGET:]PORT[/PATH]
            --scrape 70000                             | the port must be 1 to 65535
            --scrape n9:2379                           | n1
            --scrape 2379 --scrape-interval 1ms        | --scrape-interval: must be 500ms to 60s
            --scrape 2379 --alert-rules none.yml       | none.yml is not a readable file
            --scrape 2379 --prometheus prometheus      | --prometheus: uses its own configuration
            --scrape 2379 --system single-leader       | needs provider docker
            --scrape 2379/m?a=5%                       | write %25
            --scrape 2379/m?a=1 --scrape 2379/m?a=2    | give it a job of its own
            RULES --objective alert:kill=MemberDwn<5s  | no alerting rule "MemberDwn"
            --plot up                                  | --scrape: is missing
            --objective alert:kill=Down<5s             | needs --alert-rules and --scrape, or --prometheus
            RULES --objective alert:pause=Down<5s      | pause
            RULES --objective alert:kill@app=Down<5s   | app
            """)
    void a_mistake_is_rejected_in_one_line(String options, String message) {
        Terminal.Ended ended = dryRun(options);

        assertThat(ended.code()).isEqualTo(254);
        assertThat(ended.err()).singleElement().asString().contains(message);
    }

    @Test
    void the_monitoring_section_of_a_compose_file_provides_the_rules_for_an_objective() {
        String shop =
                "--workload set --objective alert:kill@app=ReplicaDown<10s --system ../src/it/compose/shop/compose.yaml";

        assertThat(dryRun(shop).err()).singleElement().asString().contains("needs --alert-rules");
        assertThat(dryRun(shop + ",../src/it/compose/shop/monitored.yaml").code())
                .isZero();
    }
}
