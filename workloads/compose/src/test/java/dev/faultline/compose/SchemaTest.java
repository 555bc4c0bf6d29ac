package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SchemaTest {

    @Test
    void editors_know_the_settings_that_are_read() throws IOException {
        JsonNode section = new ObjectMapper().readTree(Section.schema()).at("/properties/x-faultline");

        assertThat(section.get("properties").fieldNames())
                .toIterable()
                .filteredOn(key -> !Set.of("service", "reset", "pods").contains(key)) // only on Kubernetes
                .containsExactlyInAnyOrderElementsOf(FaultlineSection.KEYS);
    }
}
