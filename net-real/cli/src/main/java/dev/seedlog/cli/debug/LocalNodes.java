package dev.seedlog.cli.debug;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.cli.DiagnosticsSocket;
import dev.seedlog.cli.NodeCard;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.agrona.CloseHelper;

/** Collects the diagnostics of the nodes that run on this host, which works even if they serve no requests. */
final class LocalNodes {

    private static final String SUBJECT = "logs and thread dumps";
    private static final int TIMEOUT_SECONDS = 20;

    private LocalNodes() {
    }

    /**
     * Adds the nodes of one cluster, and contacts no other node.
     *
     * @param clusterId the id of the bundle's cluster, or an empty string if the cluster did not respond
     * @param bootstrap the addresses by which the user has named the cluster
     */
    static void addTo(BundleArchive archive, String clusterId, List<HostPort> bootstrap) {
        archive.collect(SUBJECT, () -> {
            Map<String, Path> sockets = DiagnosticsSocket.findAll();
            Map<String, NodeCard> cards = new TreeMap<>();
            for (Map.Entry<String, Path> socket : sockets.entrySet()) {
                cards.put(socket.getKey(), NodeCard.read(socket.getValue()));
            }
            String id = !clusterId.isEmpty() ? clusterId : cards.values().stream()
                    .filter(card -> card.hasAddressIn(bootstrap)).map(NodeCard::clusterId).findFirst().orElse("");
            sockets.keySet().removeIf(name -> !belongsTo(requireNonNull(cards.get(name)), id, bootstrap));
            if (sockets.isEmpty()) {
                archive.addMissing(SUBJECT, "no node of this cluster is running on this host as this user; to include"
                        + " a node that has not joined the cluster, name one of its listeners with -b");
            }
            sockets.forEach((name, socket) -> archive.collect(name, () -> copy(name, socket, archive)));
        });
    }

    private static boolean belongsTo(NodeCard node, String clusterId, List<HostPort> bootstrap) {
        boolean areIdsKnown = !clusterId.isEmpty() && !node.clusterId().isEmpty();
        return areIdsKnown ? node.clusterId().equals(clusterId) : node.hasAddressIn(bootstrap);
    }

    private static void copy(String name, Path socket, BundleArchive archive) throws IOException {
        Set<String> awaited = new TreeSet<>(List.of("log.txt", "threads.txt", "metrics.txt", "disks.txt"));
        String reason = "the node did not supply it";
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> CloseHelper.quietClose(channel));
            channel.connect(UnixDomainSocketAddress.of(socket));
            ZipInputStream zip = new ZipInputStream(Channels.newInputStream(channel));
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                archive.copy(name + "/" + entry.getName(), zip);
                awaited.remove(entry.getName());
            }
        } catch (ClosedChannelException e) {
            reason = "the node did not respond within " + TIMEOUT_SECONDS + " seconds";
        }
        for (String file : awaited) {
            archive.addMissing(name + "/" + file, reason);
        }
    }
}
