package dev.seedlog.cli.image;

import static dev.seedlog.base.config.BrokerConfigKeys.ADVERTISED_LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_LISTENER_NAMES;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.PROCESS_ROLES;

import java.util.ArrayList;
import java.util.List;

/** The default listeners in a container: the advertised ones on all addresses, since a published port has its own. */
final class ImageListeners {

    private ImageListeners() {
    }

    static void addTo(ImageSettings settings) {
        if (settings.isSet(LISTENERS) || settings.list(PROCESS_ROLES).equals(List.of("controller"))) {
            return;
        }
        settings.addDefault(ADVERTISED_LISTENERS, "PLAINTEXT://localhost:9092");
        List<String> listeners = new ArrayList<>();
        for (String advertised : settings.list(ADVERTISED_LISTENERS)) {
            listeners.add(advertised.replaceFirst("://.*:", "://:"));
        }
        String controller = settings.list(CONTROLLER_LISTENER_NAMES).stream().findFirst().orElse("CONTROLLER") + "://";
        if (!settings.list(PROCESS_ROLES).equals(List.of("broker"))
                && listeners.stream().noneMatch(listener -> listener.startsWith(controller))) {
            // Any client of a controller listener can act as a node, so it is only opened to others on request.
            listeners.add(controller + "localhost:" + unusedPort(listeners));
        }
        settings.addDefault(LISTENERS, String.join(",", listeners));
    }

    private static int unusedPort(List<String> listeners) {
        int port = 9093;
        while ((String.join(",", listeners) + ",").contains(":" + port + ",")) {
            port++;
        }
        return port;
    }
}
