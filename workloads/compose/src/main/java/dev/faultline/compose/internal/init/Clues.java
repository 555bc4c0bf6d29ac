package dev.faultline.compose.internal.init;

import dev.faultline.compose.internal.Environment;
import dev.faultline.compose.internal.Service;
import dev.faultline.compose.yaml.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the files say about one service.
 *
 * @param image the last part of its image's name, or of its Dockerfile's base image, in lower case
 * @param text the lines {@code name NAME}, {@code image IMAGE} and {@code command WORDS}, a line {@code NAME=value} for
 *     each variable, and the lines of its configuration files
 * @param ports those that it publishes or exposes, in the Compose file or else in its Dockerfile
 */
record Clues(Service service, String image, String command, String text, List<Integer> ports) {
    private static final Pattern FROM = Pattern.compile("(?im)^FROM +(?:--\\S+ +)?(\\S+)");
    private static final Pattern EXPOSE = Pattern.compile("(?im)^EXPOSE +(\\d{1,5})\\b");

    static Clues of(Service service, Setting top) {
        Setting at = service.at();
        String dockerfile = ConfigFiles.dockerfile(at);
        String image = at.get("image", Setting::text)
                .or(() -> FROM.matcher(dockerfile)
                        .results()
                        .map(from -> from.group(1))
                        .reduce((first, last) -> last))
                .orElse("")
                .replaceFirst("[:@][^/]*$", "")
                .replaceFirst(".*/", "")
                .toLowerCase(Locale.ROOT);
        String command = Stream.of("entrypoint", "command")
                .flatMap(key -> at.get(key, Setting::texts).orElse(List.of()).stream())
                .collect(Collectors.joining(" "))
                .replaceAll("\\s+", " ");
        StringBuilder text = new StringBuilder();
        text.append("name ").append(service.name().toLowerCase(Locale.ROOT));
        text.append("\nimage ")
                .append(image)
                .append("\ncommand ")
                .append(command)
                .append('\n');
        Environment.variables(at).forEach((name, value) -> text.append(name + "=" + value + "\n"));
        text.append(ConfigFiles.of(at, top, command));
        List<Integer> ports = service.ports().isEmpty() ? ports(EXPOSE, dockerfile) : service.ports();
        return new Clues(service, image, command, text.toString().replaceAll("[\"']", ""), ports);
    }

    String name() {
        return service.name();
    }

    boolean isBuilt() {
        return service.at().get("build").isPresent();
    }

    boolean says(Pattern pattern) {
        return pattern.matcher(text).find();
    }

    /** The first group of the first match. */
    Optional<String> find(Pattern pattern) {
        return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
    }

    /** The valid port numbers among the first groups of all matches. */
    List<Integer> portsAt(Pattern pattern) {
        return ports(pattern, text);
    }

    /** Whether it depends on the other service, or has the other's name where a host name is expected. */
    boolean refersTo(Clues other) {
        String host = other.hostNames();
        return service.needs().stream().anyMatch(need -> need.service().equals(other.name()))
                || says(Pattern.compile("(?m)(?<![\\w.-])" + host + ":\\d|(?://|@|^server (?:\\S+ )?|"
                        + "(?:HOST|ADDR|SERVER|NODE)\\w{0,20}=)" + host + "(?![\\w.-])"));
    }

    /** The ports that follow the other service's name, as in {@code app:8080}. */
    List<Integer> portsOf(Clues other) {
        return portsAt(Pattern.compile("(?<![\\w.-])" + other.hostNames() + ":(\\d{1,5})\\b"));
    }

    private String hostNames() {
        return Stream.concat(
                        Stream.of(name()),
                        Stream.of("hostname", "container_name")
                                .flatMap(key -> service.at().get(key, Setting::text).stream()))
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?:", ")"));
    }

    private static List<Integer> ports(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> String.valueOf(match.group(1)))
                .filter(number -> number.matches("[1-9]\\d{0,4}"))
                .map(Integer::valueOf)
                .filter(port -> port <= 65_535)
                .distinct()
                .toList();
    }
}
