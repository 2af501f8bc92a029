package dev.seedlog.specs.interop;

import dev.seedlog.sim.live.ReservedPorts;

/**
 * The two ports of a node that is restarted several times.
 *
 * @param client the port for clients
 * @param controller the port of the quorum
 */
public record NodePorts(int client, int controller) {

    /** Never closed: the ports stay reserved until the JVM of the tests ends. */
    private static final ReservedPorts RESERVED = new ReservedPorts();

    /** Two free ports. */
    public static synchronized NodePorts free() {
        return new NodePorts(RESERVED.next(), RESERVED.next());
    }

    /** The address for clients. */
    public String bootstrap() {
        return "localhost:" + client;
    }

    /** The value of {@code listeners}. */
    public String listeners() {
        return "PLAINTEXT://localhost:" + client + ",CONTROLLER://localhost:" + controller;
    }
}
