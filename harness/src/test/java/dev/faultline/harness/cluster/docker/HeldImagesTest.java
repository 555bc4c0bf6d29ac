package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HeldImagesTest {
    private static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");
    private static final OwnerLabel LIVING = OwnerLabel.current();

    private final FakeEngine engine = new FakeEngine("1.41")
            .on("GET /images/", 200, "{\"Id\": \"sha256:1\"}")
            .on("GET /images/faultline", 200, "{\"Id\": \"sha256:2\"}")
            .on("POST /images/", 201, "");
    private final DockerClient client = Engine.connect(List.of(engine.address()));

    HeldImagesTest() throws IOException {}

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void the_id_is_that_of_the_tagged_image_even_if_the_name_has_just_moved() {
        assertThat(HeldImages.hold(client, "db")).isEqualTo("sha256:2");
        assertThat(engine.requests)
                .filteredOn(request -> request.startsWith("POST"))
                .singleElement()
                .asString()
                .contains("/images/db/tag", "tag=held-");
    }

    @Test
    void an_image_that_is_named_by_its_digest_gets_no_tag_whose_removal_would_delete_it() {
        assertThat(HeldImages.hold(client, "db@sha256:" + "a".repeat(64))).isEqualTo("sha256:1");
        assertThat(engine.requests).noneMatch(request -> request.startsWith("POST"));
    }

    @Test
    void the_sweep_releases_the_images_of_a_killed_process_and_none_of_one_without_a_cluster() {
        OwnerLabel killed = new OwnerLabel(LIVING.pid(), LIVING.start() + 1, LIVING.boot(), LIVING.namespace());
        String left = HeldImages.tag(killed, NOW);
        String ofPodman = "docker.io/" + HeldImages.tag(killed, NOW);
        String images = "[{\"RepoTags\": [\"db:latest\", \"%s\", \"%s\", \"%s\"]}]";
        engine.on("GET /containers/json", 200, "[]")
                .on("GET /volumes", 200, "{}")
                .on("GET /images/json", 200, images.formatted(left, ofPodman, HeldImages.tag(LIVING, Instant.EPOCH)));

        assertThat(Sweep.run(client, LIVING)).containsExactly(left, ofPodman);
        assertThat(engine.requests)
                .filteredOn(request -> request.startsWith("DELETE /images"))
                .hasSize(2);
    }

    @Test
    void a_job_in_another_container_keeps_its_images_for_a_day_and_while_its_containers_run() {
        OwnerLabel other = new OwnerLabel(7, 1, LIVING.boot(), "Jane's laptop");
        String tag = HeldImages.tag(other, NOW);
        Instant later = NOW.plus(Duration.ofHours(25));

        assertThat(tag).matches("faultline/run:[\\w.-]{1,128}");
        assertThat(HeldImages.isAbandoned(tag, List.of(), LIVING, NOW.plus(Duration.ofHours(23))))
                .isFalse();
        assertThat(HeldImages.isAbandoned(tag, List.of(other.label()), LIVING, later))
                .isFalse();
        assertThat(HeldImages.isAbandoned(tag, List.of(LIVING.label()), LIVING, later))
                .isTrue();
    }
}
