package dev.seedlog.monitor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Limits the number of open connections to the monitoring server. At the limit, the oldest connection from the address
 * with the most connections is closed. If many connections have not sent a complete request, those connections are
 * closed first. This prevents idle sockets, incomplete requests and unread responses from blocking health probes or
 * metrics scrapes. Thread-safe.
 */
final class MonitorConnections {
    /** While more than this part of the connections has no request yet, those give way before the others. */
    private static final int SILENT_PART = 4;

    private final int maxConnections;
    /** The oldest first. */
    private final Set<Socket> open = new LinkedHashSet<>();
    private final Set<Socket> silent = new LinkedHashSet<>();

    MonitorConnections(int maxConnections) {
        this.maxConnections = maxConnections;
    }

    synchronized void add(Socket socket) {
        if (open.size() == maxConnections) {
            Map<InetAddress, Long> counts =
                    open.stream().collect(Collectors.groupingBy(Socket::getInetAddress, Collectors.counting()));
            boolean areManySilent = silent.size() > maxConnections / SILENT_PART;
            close(open.stream().max(Comparator
                    .comparing((Socket each) -> counts.getOrDefault(each.getInetAddress(), 0L))
                    .thenComparing(each -> areManySilent && silent.contains(each))).orElseThrow());
        }
        open.add(socket);
        silent.add(socket);
    }

    /** The request of a connection is complete. */
    synchronized void received(Socket socket) {
        silent.remove(socket);
    }

    /** Closes a connection, which ends a blocked read or write of its thread. */
    synchronized void close(Socket socket) {
        open.remove(socket);
        silent.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }

    synchronized void closeAll() {
        List.copyOf(open).forEach(this::close);
    }
}
