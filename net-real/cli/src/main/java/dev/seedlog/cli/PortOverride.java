package dev.seedlog.cli;

import static dev.seedlog.base.config.BrokerConfigKeys.ADVERTISED_LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_LISTENER_NAMES;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS;
import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_QUORUM_VOTERS;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENERS;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.StandaloneDefaults;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Translates {@code --port} into settings that change the port of the first non-controller listener. */
final class PortOverride {

    private static final String SOURCE = "--port";
    private static final int MAX_PORT = 65_535;

    private PortOverride() {
    }

    /**
     * The configuration with another port for clients. The advertised port follows, unless it was a different one.
     *
     * @throws ConfigException if the port is invalid, or the node serves no clients
     */
    static Config apply(Config config, int port) {
        if (port < 0 || port > MAX_PORT) {
            throw new ConfigException(SOURCE + " " + port + ": it must be between 0 and " + MAX_PORT);
        }
        List<String> ofControllers = config.getList(CONTROLLER_LISTENER_NAMES);
        String moved = config.getList(LISTENERS).stream()
                .filter(listener -> ofControllers.stream().noneMatch(nameOf(listener)::equalsIgnoreCase)).findFirst()
                .orElseThrow(() -> new ConfigException(SOURCE + " " + port + ": the node has no listener for clients"));
        if (hasOnlyBuiltInAddresses(config)) {
            // Only the node itself uses its controller listener. On a free port, that is in no other node's way.
            return change(config, LISTENERS, listener -> withPort(listener, listener.equals(moved) ? port : 0));
        }
        UnaryOperator<String> move = listener -> nameOf(listener).equalsIgnoreCase(nameOf(moved))
                && portOf(listener).equals(portOf(moved)) ? withPort(listener, port) : listener;
        return change(change(config, LISTENERS, move), ADVERTISED_LISTENERS, move);
    }

    private static boolean hasOnlyBuiltInAddresses(Config config) {
        return config.entry(LISTENERS).filter(StandaloneDefaults.entries()::contains).isPresent()
                && Stream.of(ADVERTISED_LISTENERS, CONTROLLER_QUORUM_VOTERS, CONTROLLER_QUORUM_BOOTSTRAP_SERVERS)
                        .noneMatch(config::isSet);
    }

    private static Config change(Config config, ConfigKey key, UnaryOperator<String> change) {
        List<String> changed = config.getList(key).stream().map(change).toList();
        return changed.equals(config.getList(key)) ? config
                : config.with(List.of(new ConfigEntry(key.name(), String.join(",", changed), SOURCE)));
    }

    private static String nameOf(String listener) {
        return listener.split(":", 2)[0];
    }

    private static String portOf(String listener) {
        return listener.substring(listener.lastIndexOf(':') + 1);
    }

    private static String withPort(String listener, int port) {
        return listener.replaceFirst(":[0-9]+$", ":" + port);
    }
}
