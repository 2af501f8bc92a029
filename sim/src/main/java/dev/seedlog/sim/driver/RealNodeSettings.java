package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.node.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The listeners and configuration overrides of a node that uses real sockets. */
final class RealNodeSettings {

    private static final String LISTENERS = "listeners";
    private static final String DEFAULT_LISTENERS = "PLAINTEXT://localhost:0,CONTROLLER://localhost:0";

    private final Topology.Member member;
    private final IntUnaryOperator assignPort;
    private final boolean isBehindProxy;
    private final Map<String, @Nullable String> overrides = new TreeMap<>();
    private final Map<String, Integer> portsByListener = new TreeMap<>();

    /**
     * @param assignPort maps a configured port to the actual port, and 0 to a free port
     * @param isBehindProxy whether each listener advertises a second port instead of the bound port
     */
    RealNodeSettings(Topology.Member member, IntUnaryOperator assignPort, boolean isBehindProxy) {
        this.member = member;
        this.assignPort = assignPort;
        this.isBehindProxy = isBehindProxy;
    }

    void override(String name, @Nullable String value) {
        overrides.put(name, ClusterBuilder.expand(value, member.id()));
    }

    /** Adds the default log directory and the overrides to the settings from the topology, and returns that map. */
    Map<String, String> applyTo(Map<String, String> settings, Path logDirectory) {
        settings.put("log.dirs", logDirectory.toString());
        overrides.forEach((name, value) -> {
            if (value == null) {
                settings.remove(name);
            } else if (!name.equals(LISTENERS)) {
                settings.put(name, value);
            }
        });
        return settings;
    }

    HostPort address(String listenerName) {
        return listeners().stream()
                .filter(listener -> listener.name().equals(listenerName))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(node() + " has no listener " + listenerName))
                .advertised();
    }

    HostPort address(ProcessRole role) {
        return listeners().stream()
                .filter(listener -> member.is(role) && listener.role() == role)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(node() + " has no listener for the role " + role))
                .advertised();
    }

    /** Returns the configured listeners. A listener keeps its assigned port across restarts. */
    List<Topology.Listener> listeners() {
        List<Topology.Listener> listeners = new ArrayList<>();
        for (String text : Objects.requireNonNullElse(overrides.get(LISTENERS), DEFAULT_LISTENERS).split(",")) {
            String[] parts = text.strip().split("://", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("listener '" + text + "' of " + node() + ": write NAME://HOST:PORT");
            }
            HostPort wanted = HostPort.parse(parts[1]);
            String host = wanted.host().isEmpty() ? "localhost" : wanted.host();
            int port = port(parts[0], wanted.port());
            int advertised = isBehindProxy ? port("proxy for " + parts[0], 0) : port;
            listeners.add(new Topology.Listener(parts[0], new HostPort(host, port), new HostPort(host, advertised)));
        }
        return listeners;
    }

    private int port(String listener, int wanted) {
        return portsByListener.computeIfAbsent(listener + ":" + wanted, unseen -> assignPort.applyAsInt(wanted));
    }

    private String node() {
        return "node " + member.id();
    }
}
