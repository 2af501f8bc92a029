package dev.seedlog.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The loopback ports of one cluster. A node keeps its ports while it is down, so that it restarts at the same address.
 *
 * <p>The ports are below the range that operating systems use for outgoing connections. A bound UDP socket of the same
 * number marks each TCP port as taken. Clusters in this and in other JVMs see the mark, and it ends with its process.
 */
final class ReservedPorts implements AutoCloseable {

    private static final int MIN_PORT = 10_000;
    /** {@code seedlog storm} takes the ports from here on. */
    private static final int END_PORT = 20_000;

    private static final int MAX_ATTEMPTS = 1_000;

    private final List<DatagramSocket> marks = new ArrayList<>();

    /**
     * Reserves a port at which no process listens.
     *
     * @throws UncheckedIOException if there is none
     */
    int next() {
        IOException failure = new BindException();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(MIN_PORT, END_PORT);
            try {
                marks.add(mark(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
                return port;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw new UncheckedIOException("no loopback port from " + MIN_PORT + " to " + END_PORT + " is free", failure);
    }

    /** The mark comes first, so that the probe never occupies the port of another cluster. */
    private static DatagramSocket mark(InetSocketAddress address) throws IOException {
        DatagramSocket mark = new DatagramSocket(address);
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
            return mark;
        } catch (IOException e) {
            mark.close();
            throw e;
        }
    }

    @Override
    public void close() {
        marks.forEach(DatagramSocket::close);
    }
}
