package dev.faultline.compose.file;

import dev.faultline.compose.service.ConfigsAndSecrets;
import dev.faultline.compose.service.Environment;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.secret.SecretFileReader;
import dev.faultline.harness.support.files.TextFiles;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads the settings {@code password} and {@code token}: a text, {@code {file: PATH}} with an optional {@code pattern}, or {@code {service: NAME, variable: NAME}}. */
final class PasswordSetting {
    private PasswordSetting() {}

    /** As in many images, {@code NAME_FILE} can stand in for the variable and name one of the service's secrets. */
    static String read(Setting password, ComposeFile file) {
        if (!password.hasEntries()) {
            return password.text();
        }
        if (password.get("file").isPresent()) {
            password.allow(List.of("file", "pattern"));
            Setting path = password.need("file");
            if (password.get("pattern").isPresent()) {
                return find(password.need("pattern"), path);
            }
            try {
                return SecretFileReader.read(path.path());
            } catch (IllegalArgumentException e) {
                throw path.wrong(String.valueOf(e.getMessage()));
            }
        }
        password.allow(List.of("file", "service", "variable", "secret", "key"));
        password.refuse(List.of("secret", "key"), "only Kubernetes has Secrets; use file, or service and variable");
        String name = password.need("service").oneOf(file.services().keySet().toArray(String[]::new));
        Service service = Optional.ofNullable(file.services().get(name)).orElseThrow();
        Setting variable = password.need("variable");
        Map<String, String> variables = Environment.variables(service.at());
        return Optional.ofNullable(variables.get(variable.text()))
                .filter(value -> !value.isEmpty())
                .or(() -> Optional.ofNullable(variables.get(variable.text() + "_FILE"))
                        .map(path -> new ConfigsAndSecrets(file.top())
                                .of(service.at())
                                .get(path))
                        .map(given -> TextFiles.read(given.file(), given.file().toString())
                                .stripTrailing()))
                .orElseThrow(() -> variable.wrong(
                        name + " gets no value for " + variable.text() + " from environment, env_file or secrets"));
    }

    /** The first group of the first match in a configuration file. */
    private static String find(Setting pattern, Setting path) {
        if (!Files.isRegularFile(path.path())) {
            throw path.wrong(path.path() + " does not exist or is not a file");
        }
        try {
            return Pattern.compile(pattern.text(), Pattern.MULTILINE)
                    .matcher(TextFiles.read(path.path(), path.text()))
                    .results()
                    .filter(match -> match.groupCount() > 0 && match.group(1) != null)
                    .map(match -> match.group(1))
                    .findFirst()
                    .orElseThrow(
                            () -> pattern.wrong("must have a group in parentheses that matches in " + path.text()));
        } catch (PatternSyntaxException e) {
            throw pattern.wrong("must be a regular expression: " + e.getDescription());
        }
    }
}
