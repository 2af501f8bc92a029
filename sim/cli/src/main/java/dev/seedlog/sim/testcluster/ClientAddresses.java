package dev.seedlog.sim.testcluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.env.Connection;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.live.ReservedPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses and secures the brokers' listeners. Only the application's listeners can be reached from other hosts. The
 * brokers and the {@link ControlClient} use a separate listener, to which fault rules do not apply.
 */
final class ClientAddresses implements AutoCloseable {

    /** Not "localhost", which some clients first resolve to an IPv6 address. */
    static final String LOOPBACK = "127.0.0.1";
    private static final String CONTAINER_LISTENER = "CONTAINER";

    private final ReservedPorts reserved = new ReservedPorts();
    private final List<HostPort> bound = new ArrayList<>();
    private final List<HostPort> advertised = new ArrayList<>();
    /** The advertised addresses of the listener for containers; empty if there is no such listener. */
    private final List<HostPort> forContainers = new ArrayList<>();
    private final String containerBindAddress;
    private final TestClusterSecurity security;

    /** Free ports on the loopback interface, without security. */
    ClientAddresses(int brokers) {
        this(brokers, LOOPBACK, List.of(), List.of(), null, SecurityProtocol.PLAINTEXT);
    }

    /**
     * @param ports a port for each broker, or empty for free ports
     * @param names empty, one host, or a host and port for each broker
     * @param containerHost the name or address by which containers reach this host, or null
     * @throws IllegalArgumentException if a list has the wrong length, or a port is in use
     */
    ClientAddresses(int brokers, String host, List<Integer> ports, List<String> names, @Nullable String containerHost,
            SecurityProtocol protocol) {
        if (!ports.isEmpty() && (ports.size() != brokers || Set.copyOf(ports).size() != brokers || ports.contains(0))) {
            throw new IllegalArgumentException("--ports needs " + brokers + " different ports, one for each broker");
        }
        boolean hasOneHost = names.isEmpty() || (names.size() == 1 && !names.get(0).contains(":"));
        if (!hasOneHost && names.size() != brokers) {
            throw new IllegalArgumentException("--advertise needs one HOST, or " + brokers + " HOST:PORT addresses");
        }
        if (names.isEmpty() && new InetSocketAddress(host, 0).getAddress().isAnyLocalAddress()) {
            throw new IllegalArgumentException("clients cannot connect to " + host + ": add --advertise");
        }
        ports.forEach(port -> requireFree("--ports", host, port));
        if (containerHost != null) {
            if (containerHost.isBlank() || containerHost.matches("[0.:]+|[^:]*:[^:]*")) {
                throw new IllegalArgumentException("--container-host needs a host without a port, such as"
                        + " host.docker.internal, not '" + containerHost + "'");
            }
        }
        containerBindAddress = containerHost == null ? LOOPBACK : ContainerHost.bindAddressFor(containerHost);
        requireFree("--container-host", containerBindAddress, 0);
        for (int i = 0; i < brokers; i++) {
            int port = ports.isEmpty() ? reserved.next() : ports.get(i);
            bound.add(new HostPort(host, port));
            String sharedHost = names.isEmpty() ? host : names.get(0);
            advertised.add(hasOneHost ? new HostPort(sharedHost, port) : HostPort.parse(names.get(i)));
            if (containerHost != null) {
                forContainers.add(new HostPort(containerHost, reserved.next()));
            }
        }
        security = new TestClusterSecurity(protocol,
                Stream.concat(advertised.stream(), forContainers.stream()).map(HostPort::host).toList());
    }

    private static void requireFree(String option, String host, int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new IllegalArgumentException(option + ": failed to listen on " + host
                    + (port == 0 ? "" : ", port " + port) + ": " + e.getMessage(), e);
        }
    }

    /** @param userConfig the user's broker settings */
    void applyTo(RealCluster.Builder builder, Map<String, String> userConfig) {
        String name = security.protocol().name();
        security.applyTo(builder, forContainers.isEmpty() ? List.of(name) : List.of(name, CONTAINER_LISTENER),
                userConfig);
        builder.config("inter.broker.listener.name", "INTERNAL");
        for (int id = 1; id <= bound.size(); id++) {
            String own = "INTERNAL://" + LOOPBACK + ":" + reserved.next() + ",CONTROLLER://" + LOOPBACK + ":"
                    + reserved.next();
            String listeners = own + "," + name + "://" + bound.get(id - 1);
            String advertisedListeners = own + "," + name + "://" + advertised(id);
            if (!forContainers.isEmpty()) {
                HostPort address = forContainers.get(id - 1);
                listeners += "," + CONTAINER_LISTENER + "://" + new HostPort(containerBindAddress, address.port());
                advertisedListeners += "," + CONTAINER_LISTENER + "://" + address;
            }
            builder.nodeConfig(id, "listeners", listeners).nodeConfig(id, "advertised.listeners", advertisedListeners);
        }
    }

    /** Whether a broker has accepted a connection on one of the application's listeners. */
    boolean isFromApplication(Connection accepted) {
        return Stream.concat(bound.stream(), forContainers.stream())
                .anyMatch(address -> address.port() == accepted.local().port());
    }

    TestClusterSecurity security() {
        return security;
    }

    HostPort advertised(int brokerId) {
        return advertised.get(brokerId - 1);
    }

    /** Tells clients how to connect. */
    JsonObject describe() {
        JsonObject description = new JsonObject().put("bootstrap_servers", join(advertised));
        if (!forContainers.isEmpty()) {
            description.put("container_bootstrap_servers", join(forContainers));
        }
        return description.put("security", security.describe());
    }

    private static String join(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        reserved.close();
        security.close();
    }
}
