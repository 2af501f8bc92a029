package dev.seedlog.sim.testcluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.live.ReservedPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the brokers' listeners. Only the application's listener can be reached from other hosts. The brokers and the
 * {@link ControlClient} use a separate listener, to which fault rules do not apply.
 */
final class ClientAddresses implements AutoCloseable {

    /** Not "localhost", which some clients first resolve to an IPv6 address. */
    static final String LOOPBACK = "127.0.0.1";

    private final ReservedPorts reserved = new ReservedPorts();
    private final List<HostPort> bound = new ArrayList<>();
    private final List<HostPort> advertised = new ArrayList<>();

    /**
     * @param ports a port for each broker, or empty for free ports
     * @param names empty, one host, or a host and port for each broker
     * @throws IllegalArgumentException if a list has the wrong length, or a port is in use
     */
    ClientAddresses(int brokers, String host, List<Integer> ports, List<String> names) {
        if (!ports.isEmpty() && (ports.size() != brokers || Set.copyOf(ports).size() != brokers || ports.contains(0))) {
            throw new IllegalArgumentException("--ports needs " + brokers + " different ports, one for each broker");
        }
        boolean hasOneHost = names.isEmpty() || names.size() == 1 && !names.get(0).contains(":");
        if (!hasOneHost && names.size() != brokers) {
            throw new IllegalArgumentException("--advertise needs one HOST, or " + brokers + " HOST:PORT addresses");
        }
        if (names.isEmpty() && new InetSocketAddress(host, 0).getAddress().isAnyLocalAddress()) {
            throw new IllegalArgumentException("clients cannot connect to " + host + ": add --advertise");
        }
        ports.forEach(port -> requireFree(host, port));
        for (int i = 0; i < brokers; i++) {
            int port = ports.isEmpty() ? reserved.next() : ports.get(i);
            bound.add(new HostPort(host, port));
            advertised.add(hasOneHost ? new HostPort(names.isEmpty() ? host : names.get(0), port)
                    : HostPort.parse(names.get(i)));
        }
    }

    private static void requireFree(String host, int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new IllegalArgumentException("--ports: failed to listen on port " + port + ": " + e.getMessage(), e);
        }
    }

    void applyTo(RealCluster.Builder builder) {
        builder.config("listener.security.protocol.map", "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT")
                .config("inter.broker.listener.name", "INTERNAL");
        for (int id = 1; id <= bound.size(); id++) {
            String own = "INTERNAL://" + LOOPBACK + ":" + reserved.next() + ",CONTROLLER://" + LOOPBACK + ":"
                    + reserved.next();
            builder.nodeConfig(id, "listeners", own + ",PLAINTEXT://" + bound.get(id - 1))
                    .nodeConfig(id, "advertised.listeners", own + ",PLAINTEXT://" + advertised(id));
        }
    }

    int boundPort(int brokerId) {
        return bound.get(brokerId - 1).port();
    }

    HostPort advertised(int brokerId) {
        return advertised.get(brokerId - 1);
    }

    String bootstrapServers() {
        return advertised.stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        reserved.close();
    }
}
