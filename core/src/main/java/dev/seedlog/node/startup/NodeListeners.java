package dev.seedlog.node.startup;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.HostLimits;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.admission.ConnectionTimeouts;
import dev.seedlog.server.admission.ListenerLimits;
import dev.seedlog.server.connection.ConnectionManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Opens a node's listeners, and tracks their bound and advertised addresses. */
public final class NodeListeners {

    private static final String ANY_ADDRESS = "0.0.0.0";

    private final NodeConfig config;
    private final Network network;
    private final Map<String, HostPort> advertised = new LinkedHashMap<>();
    private final Map<String, HostPort> ofClients = new LinkedHashMap<>();

    private final List<Listener> forClients = new ArrayList<>();

    public NodeListeners(NodeConfig config, Network network) {
        this.config = config;
        this.network = network;
    }

    /**
     * The limits for client connections.
     *
     * @param config the current configuration, including dynamic changes since startup
     */
    public static ConnectionLimits limits(NodeConfig node, Config config) {
        int largest = config.getInt(BrokerConfigKeys.SOCKET_REQUEST_MAX_BYTES);
        Map<String, Integer> perListener = new LinkedHashMap<>();
        node.listeners().forEach(listener -> perListener.put(listener.name(),
                config.forListener(listener.name()).getInt(BrokerConfigKeys.MAX_CONNECTIONS)));
        return new ConnectionLimits(largest, config.getInt(BrokerConfigKeys.MAX_CONNECTIONS),
                new ListenerLimits(perListener, node.protectedListener()),
                config.getInt(BrokerConfigKeys.MAX_CONNECTIONS_PER_IP),
                HostLimits.parse(config.getRequiredString(BrokerConfigKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES)),
                new ConnectionTimeouts(config.getLong(BrokerConfigKeys.CONNECTIONS_MAX_IDLE_MS),
                        config.getLong(BrokerConfigKeys.SEEDLOG_AUTHENTICATION_TIMEOUT_MS),
                        config.getLong(BrokerConfigKeys.SEEDLOG_REQUEST_RECEIVE_TIMEOUT_MS),
                        config.getLong(BrokerConfigKeys.SEEDLOG_RESPONSE_SEND_TIMEOUT_MS)),
                config.getInt(BrokerConfigKeys.QUEUED_MAX_REQUESTS));
    }

    /**
     * Derives a stopped controller's addresses from its configuration.
     *
     * @param isOnlyVoter whether this node is the only voter, whose addresses are written to the metadata log and so
     *     need fixed ports
     * @throws ConfigException if a fixed port is required but the port is 0
     */
    public static Endpoints voterEndpoints(NodeConfig config, Network network, boolean isOnlyVoter) {
        List<Endpoints.Endpoint> endpoints = new ArrayList<>();
        for (ListenerConfig listener : config.listeners()) {
            if (listener.controller()) {
                HostPort address = advertised(listener, listener.bind(), network);
                if (isOnlyVoter && address.port() == 0) {
                    throw new ConfigException("listeners: the listener " + listener.name() + " of the only voter needs"
                            + " a port, so that other nodes can connect to it");
                }
                endpoints.add(new Endpoints.Endpoint(listener.name(), address));
            }
        }
        return new Endpoints(endpoints);
    }

    /**
     * Opens the controller listeners.
     *
     * @throws dev.seedlog.env.NetworkException if an address cannot be bound
     */
    public void openForController(ConnectionManager host) {
        for (ListenerConfig listener : config.listeners()) {
            if (listener.controller()) {
                HostPort bound = host.listen(listener.name(), bindAddress(listener), listener.protocol().hasTls());
                advertised.put(listener.name(), advertised(listener, bound, network));
            }
        }
    }

    /**
     * Opens the broker listeners. Their connections wait until they are {@linkplain Listener#distributeTo distributed}.
     *
     * @throws dev.seedlog.env.NetworkException if an address cannot be bound
     */
    public void openForBroker() {
        for (ListenerConfig listener : config.listeners()) {
            if (!listener.controller()) {
                Acceptor none = connection -> null;
                HostPort at = bindAddress(listener);
                Listener opened = listener.protocol().hasTls() ? network.listen(at, listener.name(), none)
                        : network.listen(at, none);
                opened.hold();
                forClients.add(opened);
                ofClients.put(listener.name(), opened.boundTo());
                advertised.put(listener.name(), advertised(listener, opened.boundTo(), network));
            }
        }
    }

    private static HostPort bindAddress(ListenerConfig listener) {
        HostPort wanted = listener.bind();
        return new HostPort(wanted.host().isEmpty() ? ANY_ADDRESS : wanted.host(), wanted.port());
    }

    /** The open broker listeners. */
    public List<Listener> brokerListeners() {
        return forClients;
    }

    /** The advertised addresses of the open listeners, by name. */
    public Map<String, HostPort> advertised() {
        return advertised;
    }

    /** The bound addresses of the client listeners, by name. */
    public Map<String, HostPort> ofClients() {
        return ofClients;
    }

    /** The advertised address of the first broker listener or, on a controller-only node, controller listener. */
    public HostPort bootstrap() {
        boolean controller = !config.has(ProcessRole.BROKER);
        for (ListenerConfig listener : config.listeners()) {
            if (listener.controller() == controller && advertised.containsKey(listener.name())) {
                return advertised.get(listener.name());
            }
        }
        throw new IllegalStateException("no listener is open");
    }

    private static HostPort advertised(ListenerConfig listener, HostPort bound, Network network) {
        HostPort named = listener.advertised() == null ? listener.bind() : listener.advertised();
        String host = named.host().isEmpty() || named.host().equals(ANY_ADDRESS) ? network.hostName() : named.host();
        return new HostPort(host, named.port() == 0 ? bound.port() : named.port());
    }
}
