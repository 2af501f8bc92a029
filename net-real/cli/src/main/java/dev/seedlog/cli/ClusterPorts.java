package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.node.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/**
 * The ports of a local cluster. Each listener type uses a port range with one port per node.
 *
 * @param nodes the number of nodes, which are numbered from 1
 * @param firstClient the first node's client port
 * @param firstController the first node's controller port
 */
public record ClusterPorts(int nodes, int firstClient, int firstController) {

    /** The usual difference between the ports for clients and those of controllers. */
    static final int CONTROLLER_OFFSET = 1_000;
    /** The usual difference between the ports for clients and those between the brokers of a secure cluster. */
    static final int BROKER_OFFSET = 2_000;
    private static final String HOST = "localhost";
    private static final int MAX_NODES = 100;
    private static final int MAX_PORT = 65_535;

    /**
     * Validates the number of nodes.
     *
     * @throws ConfigException if it is invalid
     */
    public ClusterPorts {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new ConfigException("--nodes " + nodes + ": it must be between 1 and " + MAX_NODES);
        }
    }

    /** Ports with the controllers at the usual offset. */
    public ClusterPorts(int nodes, int firstClient) {
        this(nodes, firstClient, firstClient + CONTROLLER_OFFSET);
    }

    /** Whether this process can listen on a port of the loopback address. */
    static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Checks that the ports of the ranges exist, are free, and belong to one range each.
     *
     * @throws ConfigException with the option that chooses other ports
     */
    void requireFree(List<Range> ranges) {
        ranges.forEach(range -> requireValid(range, ranges.subList(0, ranges.indexOf(range))));
        for (Range range : ranges) {
            for (int port = range.first(); port < range.first() + nodes; port++) {
                if (!isFree(port)) {
                    throw range.rejected("the port " + port + " for " + range.purpose() + " is taken or not permitted");
                }
            }
        }
    }

    private void requireValid(Range range, List<Range> others) {
        if (range.first() < 1 || range.first() > MAX_PORT - nodes + 1) {
            throw range.rejected("the ports for " + describe(range) + " are not between 1 and " + MAX_PORT);
        }
        for (Range other : others) {
            if (Math.abs(other.first() - range.first()) < nodes) {
                throw range.rejected("the ports for " + describe(range) + " overlap those for " + describe(other));
            }
        }
    }

    /** A range as text, such as {@code clients (9092-9094)}. */
    String describe(Range range) {
        return range.purpose() + " (" + range.first() + (nodes == 1 ? "" : "-" + (range.first() + nodes - 1L)) + ")";
    }

    /** The port for clients. */
    public int client(int node) {
        return firstClient + node - 1;
    }

    /** The port for controllers. */
    public int controller(int node) {
        return firstController + node - 1;
    }

    /** The address for a node's clients. */
    public String address(int node) {
        return HOST + ":" + client(node);
    }

    /** The nodes, each with both roles. */
    public Topology topology() {
        return Topology.combined(nodes);
    }

    /** The listeners of a node. */
    public List<Topology.Listener> listeners(Topology.Member node) {
        return List.of(listener("PLAINTEXT", client(node.id())),
                listener(Topology.CONTROLLER_LISTENER, controller(node.id())));
    }

    private Topology.Listener listener(String name, int port) {
        return new Topology.Listener(name, new HostPort(HOST, port));
    }

    /**
     * The port range for one listener type.
     *
     * @param purpose who connects to these ports, such as {@code clients}
     * @param option the option that sets the first port
     * @param first the port of the first node
     */
    record Range(String purpose, String option, int first) {

        private ConfigException rejected(String why) {
            return new ConfigException(why + "; choose others with " + option);
        }
    }
}
