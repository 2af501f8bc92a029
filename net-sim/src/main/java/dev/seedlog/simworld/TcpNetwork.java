package dev.seedlog.simworld;

import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.store.SimObjectStore;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state of the simulated network: hosts, listening ports, links, open connections and the object store. */
final class TcpNetwork {

    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int LAST_PORT = 65_535;

    private final SimContext context;
    private final SimObjectStore objectStore;
    private final SimDns dns;
    private final Map<String, SimHost> machines = new TreeMap<>();
    private final Map<Long, Link> links = new LinkedHashMap<>();
    private final Map<Long, SimListener> listeners = new TreeMap<>();
    private final Set<Endpoint> connections = new LinkedHashSet<>();
    private long connectionIds;
    private int ephemeralPort = FIRST_EPHEMERAL_PORT;

    TcpNetwork(SimContext context) {
        this.context = context;
        this.objectStore = new SimObjectStore(context);
        this.dns = new SimDns(context);
    }

    SimDns dns() {
        return dns;
    }

    SimObjectStore objectStore() {
        return objectStore;
    }

    SimContext context() {
        return context;
    }

    /** Adds a host. The name must not already be in use. */
    SimHost addMachine(String host) {
        SimHost machine = new SimHost(context, host, machines.size(), this::machineBooted);
        machines.put(host, machine);
        return machine;
    }

    /** The host with this name. */
    @Nullable SimHost machine(String host) {
        return machines.get(host);
    }

    /** The host that receives the packets for an address that DNS has returned. */
    SimHost route(String address) {
        return dns.route(machines.values(), address);
    }

    /** After a host reboots, its old connections are reset when the peer sends data. */
    private void machineBooted(SimHost machine) {
        for (Endpoint connection : List.copyOf(connections)) {
            connection.machineBooted(machine);
        }
    }

    Link link(SimHost from, SimHost to) {
        return links.computeIfAbsent(((long) from.index() << Integer.SIZE) | to.index(),
                unseen -> new Link(context, from, to));
    }

    /** All links that were used so far. */
    List<Link> links() {
        return List.copyOf(links.values());
    }

    /** A free port on a host. */
    int freePort(SimHost machine) {
        do {
            ephemeralPort = ephemeralPort == LAST_PORT ? FIRST_EPHEMERAL_PORT : ephemeralPort + 1;
        } while (listeners.containsKey(key(machine, ephemeralPort)));
        return ephemeralPort;
    }

    /**
     * Binds a port.
     *
     * @return false if it is in use
     */
    boolean bind(SimListener listener) {
        return listeners.putIfAbsent(key(listener), listener) == null;
    }

    void unbind(SimListener listener) {
        listeners.remove(key(listener), listener);
    }

    /** The listener that a connection to a port reaches. */
    @Nullable SimListener reach(SimHost machine, int port) {
        SimListener listener = listeners.get(key(machine, port));
        if (listener != null && machine.rejecting()) {
            context.hits().hit(Hits.Kind.REFUSED);
            return null;
        }
        return listener;
    }

    /** The listener at a port if it belongs to this process, otherwise null. */
    @Nullable SimListener listener(SimProcess process, int port) {
        SimListener found = listeners.get(key(process.machine(), port));
        return found != null && found.process() == process ? found : null;
    }

    long nextConnectionId() {
        return ++connectionIds;
    }

    void opened(Endpoint connection) {
        connections.add(connection);
    }

    void closed(Endpoint connection) {
        connections.remove(connection);
    }

    /** The open connections between two hosts, oldest first. */
    List<Endpoint> between(SimHost one, SimHost other) {
        return connections.stream().filter(connection -> connection.isBetween(one, other)).toList();
    }

    private static long key(SimListener listener) {
        return key(listener.process().machine(), listener.boundTo().port());
    }

    private static long key(SimHost machine, int port) {
        return ((long) machine.index() << Integer.SIZE) | port;
    }
}
