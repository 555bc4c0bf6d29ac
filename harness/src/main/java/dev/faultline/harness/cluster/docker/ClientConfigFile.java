package dev.faultline.harness.cluster.docker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.harness.cluster.ProviderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Docker's {@code config.json}. If the client library cannot parse it, every connection fails as if there were no engine. */
final class ClientConfigFile {
    /** The variable that names the file's directory. For the client library, a system property of this name overrides it. */
    private static final String DIRECTORY = "DOCKER_CONFIG";

    private ClientConfigFile() {}

    /**
     * Hides an empty file from the client library, because the {@code docker} command accepts one.
     *
     * @throws ProviderException if the file cannot be read; it quotes nothing, because the file holds logins
     */
    static void prepare() {
        String named = System.getProperty(DIRECTORY, System.getenv().getOrDefault(DIRECTORY, ""));
        Path directory = named.isEmpty() ? Path.of(System.getProperty("user.home"), ".docker") : Path.of(named);
        Path file = directory.resolve("config.json");
        if (!Files.isRegularFile(file)) {
            return;
        }
        JsonNode content;
        try {
            content = new ObjectMapper().readTree(Files.readAllBytes(file));
        } catch (JsonProcessingException e) {
            throw unusable(file, "is not valid JSON");
        } catch (IOException e) {
            throw unusable(file, "cannot be read by this user");
        }
        if (content.isMissingNode()) {
            System.setProperty(DIRECTORY, directory.resolve("no-config").toString());
        } else if (!content.isObject()) {
            throw unusable(file, "is not a JSON object");
        }
    }

    private static ProviderException unusable(Path file, String problem) {
        return new ProviderException(
                "Docker's settings in " + file + " cannot be used, because the file " + problem + ": fix it, or set "
                        + DIRECTORY + " to another directory",
                null);
    }
}
