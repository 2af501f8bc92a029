package dev.seedlog.cli.debug;

import dev.seedlog.cli.DiagnosticsSocket;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
     * Adds the nodes, except for those that are known to belong to another cluster.
     *
     * @param clusterId the id of the bundle's cluster, or an empty string if the cluster did not respond
     */
    static void addTo(BundleArchive archive, String clusterId) {
        archive.collect(SUBJECT, () -> {
            Map<String, Path> sockets = DiagnosticsSocket.findAll();
            if (sockets.isEmpty()) {
                archive.addMissing(SUBJECT, "no node is running on this host as this user");
            } else if (clusterId.isEmpty()) {
                archive.addMissing("the cluster id", "the bundle therefore has all of this user's nodes on this host,"
                        + " even if they belong to other clusters");
            }
            sockets.forEach((name, socket) -> archive.collect(name, () -> copy(name, socket, clusterId, archive)));
        });
    }

    private static boolean areDifferentClusters(String id, String otherId) {
        return !id.isEmpty() && !otherId.isEmpty() && !id.equals(otherId);
    }

    private static void copy(String name, Path socket, String clusterId, BundleArchive archive) throws IOException {
        Set<String> awaited = new TreeSet<>(List.of("log.txt", "threads.txt", "metrics.txt", "disks.txt"));
        String reason = "the node did not supply it";
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> CloseHelper.quietClose(channel));
            channel.connect(UnixDomainSocketAddress.of(socket));
            ZipInputStream zip = new ZipInputStream(Channels.newInputStream(channel));
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.getName().equals(DiagnosticsSocket.CLUSTER_ID_FILE)) {
                    archive.copy(name + "/" + entry.getName(), zip);
                } else if (areDifferentClusters(clusterId, new String(zip.readAllBytes(), StandardCharsets.UTF_8))) {
                    archive.addMissing(name, "the node belongs to another cluster");
                    return;
                }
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
