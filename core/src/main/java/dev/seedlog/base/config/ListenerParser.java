package dev.seedlog.base.config;

import dev.seedlog.base.HostPort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code listeners}, {@code advertised.listeners}, {@code controller.listener.names} and {@code
 * listener.security.protocol.map}.
 */
public final class ListenerParser {

    private static final String WILDCARD = "0.0.0.0";

    private final Config config;
    private final Set<String> controllerNames = new LinkedHashSet<>();
    private final Map<String, SecurityProtocol> protocols = new LinkedHashMap<>();

    public ListenerParser(Config config) {
        this.config = config;
        config.getList(BrokerConfigKeys.CONTROLLER_LISTENER_NAMES).forEach(name -> controllerNames.add(upper(name)));
        readProtocols();
    }

    /** The names of the controller listeners in upper case, in order. */
    public Set<String> controllerNames() {
        return controllerNames;
    }

    /** The names of all listeners in upper case, also of those that only other nodes have. */
    public Set<String> names() {
        Set<String> names = new LinkedHashSet<>(protocols.keySet());
        names.addAll(controllerNames);
        String ofBrokers = config.getString(BrokerConfigKeys.INTER_BROKER_LISTENER_NAME);
        if (ofBrokers != null) {
            names.add(upper(ofBrokers));
        }
        return names;
    }

    /**
     * The listeners in the order of their configuration.
     *
     * @param isBroker whether the node has that role; a controller ignores the advertised listeners of brokers
     * @param asVoter the address of this node in {@code controller.quorum.voters}; null if it is not there
     */
    public List<ListenerConfig> parse(boolean isBroker, @Nullable HostPort asVoter) {
        Map<String, HostPort> binds = endpoints(BrokerConfigKeys.LISTENERS, true);
        Map<String, HostPort> advertised = endpoints(BrokerConfigKeys.ADVERTISED_LISTENERS, false);
        if (advertised.isEmpty()) {
            advertised.putAll(binds);
            advertised.keySet().removeAll(controllerNames);
        }
        advertised.forEach((name, at) -> {
            if (isBroker && !binds.containsKey(name) && !controllerNames.contains(name)) {
                throw invalid(BrokerConfigKeys.ADVERTISED_LISTENERS, name + " is not one of "
                        + BrokerConfigKeys.LISTENERS + " (" + String.join(", ", binds.keySet()) + ")");
            }
            if (at.host().equals(WILDCARD)) {
                throw invalid(BrokerConfigKeys.ADVERTISED_LISTENERS,
                        "clients cannot connect to " + WILDCARD + "; specify an address of this host");
            }
        });
        // early.start.listeners is only validated: controller listeners always start early, and no other can.
        for (String name : config.getList(BrokerConfigKeys.EARLY_START_LISTENERS)) {
            if (!binds.containsKey(upper(name)) && !controllerNames.contains(upper(name))) {
                throw invalid(BrokerConfigKeys.EARLY_START_LISTENERS, name + " is neither one of "
                        + BrokerConfigKeys.LISTENERS + " nor one of " + BrokerConfigKeys.CONTROLLER_LISTENER_NAMES);
            }
        }
        List<ListenerConfig> listeners = new ArrayList<>();
        binds.forEach((name, bind) -> {
            boolean controller = controllerNames.contains(name);
            HostPort shown = advertised.getOrDefault(name, controller ? ofController(name, bind, asVoter) : null);
            listeners.add(new ListenerConfig(name, bind, shown, protocolOf(name), controller));
        });
        return List.copyOf(listeners);
    }

    /** The address of a controller listener that is not advertised, as Kafka chooses it. */
    private HostPort ofController(String name, HostPort bind, @Nullable HostPort asVoter) {
        if (!bind.host().isEmpty() && !bind.host().equals(WILDCARD)) {
            return bind;
        }
        return asVoter != null && name.equals(controllerNames.iterator().next()) ? asVoter
                : new HostPort("", bind.port());
    }

    private Map<String, HostPort> endpoints(ConfigKey key, boolean distinctAddresses) {
        Map<String, HostPort> endpoints = new LinkedHashMap<>();
        Set<HostPort> seen = new LinkedHashSet<>();
        for (String item : config.getList(key)) {
            int colon = item.indexOf("://");
            if (colon <= 0) {
                throw invalid(key, "'" + item + "' is not NAME://HOST:PORT");
            }
            String name = upper(item.substring(0, colon));
            HostPort at;
            try {
                at = EndpointText.parse(item);
            } catch (IllegalArgumentException e) {
                throw invalid(key, "in '" + item + "', " + e.getMessage());
            }
            if (endpoints.put(name, at) != null) {
                throw invalid(key, "the listener " + name + " is defined twice");
            }
            if (distinctAddresses && at.port() != 0 && !seen.add(at)) {
                throw invalid(key, "two listeners have the address " + at);
            }
        }
        return endpoints;
    }

    private void readProtocols() {
        ConfigKey key = BrokerConfigKeys.LISTENER_SECURITY_PROTOCOL_MAP;
        for (String item : config.getRequiredString(key).split(",")) {
            String[] parts = item.trim().split(":");
            if (item.trim().isEmpty()) {
                continue;
            }
            if (parts.length != 2) {
                throw invalid(key, "'" + item + "' is not NAME:PROTOCOL");
            }
            try {
                protocols.put(upper(parts[0].trim()), SecurityProtocol.valueOf(upper(parts[1].trim())));
            } catch (IllegalArgumentException e) {
                throw invalid(key, "there is no protocol '" + parts[1] + "'");
            }
        }
        if (!config.isSet(key) && !anyProtected()) {
            controllerNames.forEach(name -> protocols.putIfAbsent(name, SecurityProtocol.PLAINTEXT));
        }
    }

    /**
     * Whether a listener is named after a protocol with security. As in Kafka, controller listeners need a protocol in
     * the map then, because the default would leave them open.
     */
    private boolean anyProtected() {
        Set<String> names = new LinkedHashSet<>(controllerNames);
        config.getList(BrokerConfigKeys.LISTENERS).forEach(item -> names.add(upper(item.split("://")[0])));
        return names.stream().anyMatch(name -> !name.equals(SecurityProtocol.PLAINTEXT.name())
                && Arrays.stream(SecurityProtocol.values()).anyMatch(protocol -> protocol.name().equals(name)));
    }

    /**
     * The security protocol of a listener of this or another node.
     *
     * @throws ConfigException if it has none
     */
    public SecurityProtocol protocolOf(String name) {
        SecurityProtocol protocol = protocols.get(name);
        if (protocol == null) {
            throw invalid(controllerNames.contains(name) ? BrokerConfigKeys.CONTROLLER_LISTENER_NAMES
                    : BrokerConfigKeys.LISTENERS,
                    "listener " + name + " has no protocol in "
                            + BrokerConfigKeys.LISTENER_SECURITY_PROTOCOL_MAP);
        }
        return protocol;
    }

    private ConfigException invalid(ConfigKey key, String why) {
        return config.invalid(key, why);
    }

    public static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
