package dev.faultline.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.service.ConfigsAndSecrets;
import dev.faultline.compose.service.MountPoint;
import dev.faultline.compose.service.Service;
import dev.faultline.compose.service.Volumes;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.support.files.TextFiles;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All that Faultline would tell the engine about each service of a file, as {@code service.setting} and its value. */
final class ContainerView {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ContainerView() {}

    static Map<String, String> of(ComposeFile file) {
        Map<String, String> view = new TreeMap<>(Map.of("name", file.project().name()));
        Volumes volumes = new Volumes(file.top(), List.of());
        ConfigsAndSecrets given = new ConfigsAndSecrets(file.top());
        file.services().forEach((name, service) -> {
            Map<String, Object> own = container(service);
            own.put("image", service.image().name());
            service.image()
                    .attempts()
                    .forEach(attempt -> own.put(
                            "docker " + attempt.words().get(1),
                            List.of(
                                    sorted(attempt.words().stream()
                                            .filter(word -> !word.equals("--file") && !word.endsWith("Dockerfile"))
                                            .toList()),
                                    new TreeMap<>(attempt.environment()),
                                    attempt.input())));
            own.put("replicas", service.replicas());
            own.put("ports", sorted(service.ports()));
            own.put(
                    "needs",
                    sorted(service.needs().stream()
                            .map(need -> need.service() + " " + need.condition())
                            .toList()));
            HostSettings host = service.host();
            own.put(
                    "host",
                    List.of(
                            host.hostname(),
                            sorted(host.aliases()),
                            sorted(host.hosts()),
                            host.dns(),
                            host.dnsSearch(),
                            host.dnsOptions(),
                            new TreeMap<>(host.sysctls())));
            for (Setting volume :
                    service.at().get("volumes").map(Setting::items).orElse(List.of())) {
                MountPoint point = volumes.mounted(volume);
                Object source = point.kind().equals("bind") ? point.path() : point.source();
                own.put(
                        "volume " + point.target(),
                        List.of(point.kind(), source, point.readOnly(), point.noCopy(), point.tmpfs()));
            }
            own.put("tmpfs", sorted(service.at().get("tmpfs", Setting::texts).orElse(List.of())));
            given.of(service.at())
                    .forEach((target, one) ->
                            own.put("file " + target, TextFiles.read(one.file(), target) + one.access()));
            own.forEach((setting, value) -> view.put(name + "." + setting, String.valueOf(value)));
        });
        return view;
    }

    /** The settings of the container by the engine's names, such as {@code Env} and {@code Cmd}. */
    static Map<String, Object> container(Service service) {
        Map<String, Object> settings = new TreeMap<>();
        CreateContainerCmd command = (CreateContainerCmd) Proxy.newProxyInstance(
                CreateContainerCmd.class.getClassLoader(),
                new Class<?>[] {CreateContainerCmd.class},
                (proxy, method, given) -> {
                    settings.put(method.getName().replaceFirst("^with", ""), JSON.valueToTree(given[0]));
                    return proxy;
                });
        HostConfig host = HostConfig.newHostConfig();
        service.trait().apply(command, host, null);
        JSON.valueToTree(host).properties().forEach(entry -> settings.put(entry.getKey(), entry.getValue()));
        settings.values().removeIf(value -> ((JsonNode) value).isNull());
        for (String unordered : List.of("Env", "Ulimits", "CapAdd", "CapDrop")) {
            List<String> items = new ArrayList<>();
            if (settings.get(unordered) instanceof JsonNode list) {
                list.forEach(item -> items.add(item.isTextual() ? item.asText() : item.toString()));
            }
            settings.put(unordered, sorted(items));
        }
        // The output of Compose leaves out what is zero, false or empty.
        settings.entrySet()
                .removeIf(entry -> !entry.getKey().equals("Cmd")
                        && List.of("0", "false", "[]", "{}", "\"\"")
                                .contains(entry.getValue().toString()));
        return settings;
    }

    static List<String> sorted(Collection<?> items) {
        return items.stream().map(String::valueOf).sorted().toList();
    }
}
