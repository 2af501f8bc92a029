package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.node.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Identifies the node behind a {@link DiagnosticsSocket}, in a file beside the socket, so that a debug bundle contacts
 * only the nodes of its own cluster. The first line is the cluster id, and each additional line is an address.
 *
 * @param clusterId empty until the node knows its cluster id
 * @param addresses the addresses by which a user on this host may name the node
 */
public record NodeCard(String clusterId, List<String> addresses) {

    private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1", "::1");
    private static final List<String> WILDCARD_HOSTS = List.of("", "0.0.0.0", "::");

    static NodeCard of(NodeConfig config, String clusterId) {
        List<String> addresses = new ArrayList<>();
        for (ListenerConfig listener : config.listeners()) {
            HostPort bound = listener.bind();
            boolean acceptsLoopback = LOOPBACK_HOSTS.contains(bound.host()) || WILDCARD_HOSTS.contains(bound.host());
            (acceptsLoopback ? LOOPBACK_HOSTS : List.of(bound.host()))
                    .forEach(host -> addresses.add(new HostPort(host, bound.port()).toString()));
            if (listener.advertised() != null) {
                addresses.add(listener.advertised().toString());
            }
        }
        return new NodeCard(clusterId, addresses);
    }

    /** Reads the card of a socket. A node without a card belongs to no known cluster. */
    public static NodeCard read(Path socket) throws IOException {
        List<String> lines = Files.exists(fileOf(socket)) ? Files.readAllLines(fileOf(socket)) : List.of();
        return lines.isEmpty() ? new NodeCard("", List.of())
                : new NodeCard(lines.getFirst(), lines.subList(1, lines.size()));
    }

    void write(Path socket) throws IOException {
        Path temporary = socket.resolveSibling(socket.getFileName() + ".tmp");
        Files.write(temporary, Stream.concat(Stream.of(clusterId), addresses.stream()).toList());
        Files.move(temporary, fileOf(socket), StandardCopyOption.ATOMIC_MOVE);
    }

    static Path fileOf(Path socket) {
        return socket.resolveSibling(socket.getFileName() + ".txt");
    }

    /** Whether the node has one of these addresses. Names are compared without resolving them. */
    public boolean hasAddressIn(List<HostPort> wanted) {
        return wanted.stream().anyMatch(each -> addresses.stream().anyMatch(each.toString()::equalsIgnoreCase));
    }
}
