package dev.faultline.compose;

import dev.faultline.compose.internal.Service;
import dev.faultline.compose.yaml.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is done once, when all nodes serve: a command in the first node's container, or a service that does it and ends.
 *
 * @param command empty for a service
 * @param among the services whose first node runs the command
 */
record OnceUp(List<String> command, Optional<Service> service, List<Service> among) {

    static OnceUp of(Setting once, Map<String, Service> services, List<Service> nodes, List<Service> among) {
        if (!once.hasEntries()) {
            List<String> words = once.isText() ? List.of("/bin/sh", "-c", once.text()) : once.texts();
            if (words.isEmpty()) {
                throw once.wrong("must be a command, not an empty list");
            }
            return new OnceUp(words, Optional.empty(), among);
        }
        once.allow(List.of("service"));
        Setting name = once.need("service");
        Service service = services.get(name.text());
        if (service == null || nodes.contains(service)) {
            throw name.wrong("must be a service that is not a node, not " + name.text());
        }
        return new OnceUp(List.of(), Optional.of(service), among);
    }
}
