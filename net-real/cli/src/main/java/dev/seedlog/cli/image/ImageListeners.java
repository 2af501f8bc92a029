package dev.seedlog.cli.image;

import static dev.seedlog.base.config.BrokerConfigKeys.ADVERTISED_LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_LISTENER_NAMES;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENER_SECURITY_PROTOCOL_MAP;
import static dev.seedlog.base.config.BrokerConfigKeys.PROCESS_ROLES;

import dev.seedlog.base.config.ListenerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives the listener settings for a container. By default, advertised listeners bind to all interfaces, because
 * traffic to a published port arrives at a different address from the advertised address.
 */
final class ImageListeners {

    private ImageListeners() {
    }

    static void addTo(ImageSettings settings) {
        if (settings.isSet(LISTENERS) || settings.list(PROCESS_ROLES).equals(List.of("controller"))) {
            return;
        }
        // Other brokers cannot reach localhost, so a node of a cluster advertises its host name, as Kafka does.
        settings.addDefault(ADVERTISED_LISTENERS,
                ClusterVariables.hasOtherNodes(settings) ? "PLAINTEXT://:9092" : "PLAINTEXT://localhost:9092");
        List<String> listeners = new ArrayList<>();
        for (String advertised : settings.list(ADVERTISED_LISTENERS)) {
            listeners.add(advertised.replaceFirst("://.*:", "://:"));
        }
        String controller = ofControllers(settings).get(0) + "://";
        if (!settings.list(PROCESS_ROLES).equals(List.of("broker"))
                && listeners.stream().noneMatch(listener -> listener.startsWith(controller))) {
            // Any client of a controller listener can act as a node, so it is only opened to others on request.
            listeners.add(controller + "localhost:" + unusedPort(listeners));
        }
        settings.addDefault(LISTENERS, String.join(",", listeners));
    }

    /** The names of the controller listeners; at least one. */
    static List<String> ofControllers(ImageSettings settings) {
        return settings.isSet(CONTROLLER_LISTENER_NAMES) ? settings.list(CONTROLLER_LISTENER_NAMES)
                : List.of("CONTROLLER");
    }

    /** The names of the listeners whose protocol, by the map or else by their name, matches a pattern. */
    static List<String> withProtocol(ImageSettings settings, String pattern) {
        Stream<String> used = Stream.concat(ofControllers(settings).stream(),
                settings.list(LISTENERS).stream().map(listener -> listener.split(":")[0]));
        List<String> map = settings.list(LISTENER_SECURITY_PROTOCOL_MAP);
        return used.distinct().filter(name -> map.isEmpty() ? name.matches(pattern)
                : map.stream().anyMatch(item -> item.matches("(?i)" + Pattern.quote(name) + "\\s*:\\s*" + pattern)))
                .toList();
    }

    /** The name of a key for one listener. */
    static String keyOf(String listener, String key) {
        return ListenerKey.PREFIX + listener.toLowerCase(Locale.ROOT) + "." + key;
    }

    private static int unusedPort(List<String> listeners) {
        int port = 9093;
        while ((String.join(",", listeners) + ",").contains(":" + port + ",")) {
            port++;
        }
        return port;
    }
}
