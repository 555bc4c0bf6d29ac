package dev.faultline.nodeimage.provision;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Passes the environment's proxies ({@code HTTP_PROXY}, {@code HTTPS_PROXY}, {@code NO_PROXY} and so on, in either
 * case) to downloads during image builds. A proxy URL may contain a password, so it goes into a command's environment
 * and never into its arguments, which appear in messages and are visible to other users.
 */
record EnvironmentProxies(Machine machine) {
    /** Maps each variable to the equivalent key in the Docker client's configuration. */
    private static final Map<String, String> KEYS = Map.of(
            "HTTP_PROXY", "httpProxy",
            "HTTPS_PROXY", "httpsProxy",
            "FTP_PROXY", "ftpProxy",
            "NO_PROXY", "noProxy",
            "ALL_PROXY", "allProxy");

    /** Returns each variable in both cases, because apt and curl read lowercase names and others uppercase ones. */
    private Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        for (String name : KEYS.keySet().stream().sorted().toList()) {
            String small = name.toLowerCase(Locale.ROOT);
            machine.variable(small).or(() -> machine.variable(name)).ifPresent(value -> {
                variables.put(name, value);
                variables.put(small, value);
            });
        }
        return variables;
    }

    /** Adds the variables to a command's environment. */
    CommandSpec onto(CommandSpec command) {
        CommandSpec handed = command;
        for (Map.Entry<String, String> variable : variables().entrySet()) {
            handed = handed.with(variable.getKey(), variable.getValue());
        }
        return handed;
    }

    /**
     * The arguments that make {@code docker build} pass the proxies to the build steps. Proxies in the client's own
     * configuration are omitted, because those are meant for containers and the client passes them itself.
     */
    List<String> buildArguments() {
        String configured = machine.read(configuration()).orElse("");
        List<String> words = new ArrayList<>();
        for (Map.Entry<String, String> variable : variables().entrySet()) {
            String key = String.valueOf(KEYS.get(variable.getKey().toUpperCase(Locale.ROOT)));
            if (Pattern.compile("\"" + key + "\"\\s*:\\s*\"[^\"]")
                    .matcher(configured)
                    .find()) {
                continue;
            }
            words.addAll(List.of("--build-arg", variable.getKey()));
            if (!key.equals("noProxy") && isLoopback(variable.getValue()) && !words.contains("--network")) {
                words.addAll(0, List.of("--network", "host"));
            }
        }
        return words;
    }

    private Path configuration() {
        return machine.variable("DOCKER_CONFIG")
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".docker"))
                .resolve("config.json");
    }

    /** Whether the proxy is on loopback, which a build can reach only with host networking. */
    static boolean isLoopback(String proxy) {
        try {
            String host = Optional.ofNullable(URI.create(proxy.contains("://") ? proxy : "http://" + proxy)
                            .getHost())
                    .orElse("");
            return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
