package dev.seedlog.monitor;

import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The open connections of the monitor server. At a limit, the oldest one that has come least far is closed. So neither
 * idle sockets, nor unfinished requests, nor unread responses keep out a probe or a scrape. It is thread-safe.
 */
final class MonitorConnections {

    /** The progress of a connection, in the order in which connections give way. */
    private enum State {
        READING,
        PROBING,
        SENDING_METRICS,
        COLLECTING_METRICS
    }

    private final int maxConnections;
    private final int maxScrapes;
    /** The oldest first. */
    private final Map<Socket, State> open = new LinkedHashMap<>();

    /** Starts without connections; {@code maxScrapes} is less than {@code maxConnections}. */
    MonitorConnections(int maxConnections, int maxScrapes) {
        this.maxConnections = maxConnections;
        this.maxScrapes = maxScrapes;
    }

    synchronized void add(Socket socket) {
        if (open.size() == maxConnections) {
            close(open.entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow().getKey());
        }
        open.put(socket, State.READING);
    }

    /** The request of a connection is complete. */
    synchronized void received(Socket socket) {
        open.replace(socket, State.PROBING);
    }

    /** Admits a scrape, if necessary in place of the oldest one that waits for its client. False at the limit. */
    synchronized boolean beginScrape(Socket socket) {
        if (inState(State.COLLECTING_METRICS).count() + inState(State.SENDING_METRICS).count() == maxScrapes) {
            Socket slowest = inState(State.SENDING_METRICS).findFirst().orElse(null);
            if (slowest == null) {
                return false;
            }
            close(slowest);
        }
        return open.replace(socket, State.COLLECTING_METRICS) != null;
    }

    /** The metrics of a scrape are ready to be sent. */
    synchronized void collected(Socket socket) {
        open.replace(socket, State.SENDING_METRICS);
    }

    private Stream<Socket> inState(State state) {
        return open.entrySet().stream().filter(each -> each.getValue() == state).map(Map.Entry::getKey);
    }

    /** Closes a connection, which ends a blocked read or write of its thread. */
    synchronized void close(Socket socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }

    synchronized void closeAll() {
        List.copyOf(open.keySet()).forEach(this::close);
    }
}
