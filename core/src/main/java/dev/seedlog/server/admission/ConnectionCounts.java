package dev.seedlog.server.admission;

import dev.seedlog.env.Network;
import dev.seedlog.machine.Decision;
import dev.seedlog.metric.BudgetMetrics;
import dev.seedlog.metric.MetricReport;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces the connection count limits across all shards of a node. */
public final class ConnectionCounts implements ConnectionAdmission {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionCounts.class);

    /** This part of the descriptors is reserved for the protected listener; as many rejected connections may wait. */
    private static final int RESERVED_PART = 8;

    private final Network network;
    private final int maxDescriptors;
    private ConnectionLimits limits;
    private Map<String, Integer> exceptions;
    private final Map<String, Integer> perAddress = new LinkedHashMap<>();
    private final Map<String, Integer> perListener = new LinkedHashMap<>();
    private int all;
    private int rejectedButOpen;
    private long descriptorRejections;

    /**
     * Starts without connections.
     *
     * @param network resolves host names
     * @param maxDescriptors the file descriptors for these connections; no listener may exceed them
     */
    public ConnectionCounts(Network network, ConnectionLimits limits, int maxDescriptors) {
        this.maxDescriptors = maxDescriptors;
        this.network = network;
        this.limits = limits;
        this.exceptions = byAddress(limits.connectionsPerAddress());
    }

    /** Changes the limits for new connections. */
    public void limits(ConnectionLimits changed) {
        if (!changed.connectionsPerAddress().equals(limits.connectionsPerAddress())) {
            exceptions = byAddress(changed.connectionsPerAddress());
        }
        limits = changed;
    }

    private Map<String, Integer> byAddress(Map<String, Integer> byHost) {
        Map<String, Integer> found = new LinkedHashMap<>();
        byHost.forEach((host, max) -> network.findAddresses(host, addresses -> {
            if (addresses.isEmpty()) {
                LOG.warn("max.connections.per.ip.overrides: failed to resolve host name {}; its limit of {} connections"
                        + " is ignored", host, max);
            }
            addresses.forEach(address -> found.put(address, max));
        }));
        return found;
    }

    /** Admits or rejects a connection immediately. */
    Decision admit(String listener, String address) {
        // max.connections.per.ip applies unless max.connections.per.ip.overrides names the address.
        if (perAddress.getOrDefault(address, 0) >= exceptions.getOrDefault(address,
                limits.maxConnectionsPerAddress())) {
            return Decision.REJECTED;
        }
        if (perListener.getOrDefault(listener, 0) >= limits.listeners().of(listener)) {
            return Decision.LISTENER_FULL;
        }
        if (!hasDescriptor(listener)) {
            descriptorRejections++;
            return Decision.OUT_OF_DESCRIPTORS;
        }
        // max.connections counts the connections of all listeners.
        boolean full = all >= limits.maxConnections();
        if (full && !limits.listeners().isProtected(listener)) {
            return Decision.NODE_FULL;
        }
        all++;
        perListener.merge(listener, 1, Integer::sum);
        perAddress.merge(address, 1, Integer::sum);
        return full ? Decision.TAKEN_FOR_ANOTHER : Decision.TAKEN;
    }

    private boolean hasDescriptor(String listener) {
        boolean isBesideProtected =
                limits.listeners().protectedListener() != null && !limits.listeners().isProtected(listener);
        return all + rejectedButOpen < maxDescriptors - (isBesideProtected ? maxDescriptors / RESERVED_PART : 0);
    }

    /** Counts a rejected connection that stays open for a while. Returns false if it must be closed immediately. */
    boolean keepRejected() {
        boolean hasSpace = rejectedButOpen < maxDescriptors / RESERVED_PART;
        rejectedButOpen += hasSpace ? 1 : 0;
        return hasSpace;
    }

    /** A connection of {@link #keepRejected} is closed. */
    void rejectedClosed() {
        rejectedButOpen--;
    }

    /** Reports the descriptors as a budget of this name. */
    public void report(MetricReport report, String resource) {
        BudgetMetrics.report(report, resource, all + rejectedButOpen, maxDescriptors, descriptorRejections);
    }

    @Override
    public Decision ask(String listener, String address, Consumer<Decision> later) {
        return admit(listener, address);
    }

    @Override
    public void left(String listener, String address) {
        all--;
        perListener.merge(listener, -1, Integer::sum);
        perAddress.computeIfPresent(address, (host, count) -> count > 1 ? count - 1 : null);
    }
}
