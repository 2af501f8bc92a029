package dev.seedlog.sim.live;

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
import java.util.function.IntFunction;

/**
 * Reserves loopback ports for one cluster. A node keeps its ports while it is down, so that it restarts at the same
 * address.
 *
 * <p>The ports are below the operating system's ephemeral port range. Each TCP port is reserved by binding a UDP socket
 * to the same port number. The reservation is visible to clusters in this and other JVMs, and is released when the
 * process exits.
 */
public final class ReservedPorts implements AutoCloseable {

    private static final int MIN_PORT = 10_000;
    private static final int END_PORT = 20_000;

    private static final int MAX_ATTEMPTS = 1_000;

    private final List<DatagramSocket> marks = new ArrayList<>();

    /**
     * Reserves a port at which no process listens.
     *
     * @throws UncheckedIOException if there is none
     */
    public int next() {
        return reserve(List::of);
    }

    /**
     * Reserves a group of ports that follow from the first one, and returns that one.
     *
     * @param ports the ports that belong to a first port, at most 10,000 above it
     * @throws UncheckedIOException if no such group is free
     */
    public int reserve(IntFunction<List<Integer>> ports) {
        IOException failure = new BindException();
        int marked = marks.size();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            int first = ThreadLocalRandom.current().nextInt(MIN_PORT, END_PORT);
            try {
                for (int port : ports.apply(first)) {
                    marks.add(mark(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
                }
                return first;
            } catch (IOException e) {
                release(marks.subList(marked, marks.size()));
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
        release(marks);
    }

    private static void release(List<DatagramSocket> marks) {
        marks.forEach(DatagramSocket::close);
        marks.clear();
    }
}
