package dev.seedlog.cli;

import dev.seedlog.base.config.node.NodeConfig;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Unix domain socket through which {@code seedlog debug bundle} reads a running node's {@link NodeDiagnostics}.
 * The socket is in a directory that only the node's operating system user can enter. The node never reads from a
 * connection: it writes a ZIP stream and disconnects. A {@link NodeCard} says which cluster the node belongs to.
 */
public final class DiagnosticsSocket implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiagnosticsSocket.class);
    /** A container with a read-only root can still write here, and a failed disk does not affect it. */
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
    private static final Pattern NAME = Pattern.compile("(node-[0-9]+-pid-([0-9]{1,18}))[.]sock");
    /** A thread can block indefinitely on a client that does not read. */
    private static final int MAX_CONNECTIONS = 4;

    private final NodeDiagnostics diagnostics;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private @Nullable ServerSocketChannel listener;
    private @Nullable Path path;
    private boolean isClosed;

    /**
     * Starts listening in the background, so that startup is not delayed. A failure is only logged.
     *
     * @param clusterId completes when the node knows its cluster id
     */
    DiagnosticsSocket(NodeConfig config, CompletableFuture<String> clusterId, NodeDiagnostics diagnostics) {
        this.diagnostics = diagnostics;
        inBackground(() -> {
            try {
                ServerSocketChannel server = bind(config.nodeId());
                publish(NodeCard.of(config, ""));
                clusterId.thenAcceptAsync(id -> publish(NodeCard.of(config, id)), DiagnosticsSocket::inBackground);
                acceptAll(server);
            } catch (ClosedChannelException e) {
                LOG.debug("Closed the diagnostics socket");
            } catch (IOException e) {
                LOG.info("Debug bundles will not include this node's logs and threads: {}", e.toString());
            }
        });
    }

    /** The sockets of this user's nodes on this host, by name. Deletes the sockets of killed nodes. */
    public static SortedMap<String, Path> findAll() throws IOException {
        SortedMap<String, Path> found = new TreeMap<>();
        try (DirectoryStream<Path> sockets = Files.newDirectoryStream(directory())) {
            for (Path socket : sockets) {
                Matcher name = NAME.matcher(String.valueOf(socket.getFileName()));
                if (name.matches() && ProcessHandle.of(Long.parseLong(name.group(2))).isPresent()) {
                    found.put(name.group(1), socket);
                } else if (name.matches()) {
                    Files.deleteIfExists(NodeCard.fileOf(socket));
                    Files.deleteIfExists(socket);
                }
            }
        }
        return found;
    }

    /** Creates the directory, and verifies that no other user has created it first. */
    private static Path directory() throws IOException {
        Path parent = Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
        if (!parent.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            throw new IOException("this platform has no POSIX file permissions");
        }
        // A container's user may have no name, so a new file's owner identifies the user.
        Path own = Files.createTempFile(parent, "seedlog", null);
        UserPrincipal user = Files.getOwner(own);
        Files.delete(own);
        Path directory = parent.resolve("seedlog-diagnostics-" + user.getName());
        Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        PosixFileAttributes actual =
                Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!actual.isDirectory() || !actual.owner().equals(user) || !actual.permissions().equals(OWNER_ONLY)) {
            throw new IOException(directory + " is not private to the user " + user.getName());
        }
        return directory;
    }

    private synchronized ServerSocketChannel bind(int nodeId) throws IOException {
        if (isClosed) {
            throw new ClosedChannelException();
        }
        path = directory().resolve("node-" + nodeId + "-pid-" + ProcessHandle.current().pid() + ".sock");
        Files.deleteIfExists(path);
        // Without this, a node that is killed repeatedly would leave more and more sockets.
        findAll();
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        return listener.bind(UnixDomainSocketAddress.of(path));
    }

    private synchronized void publish(NodeCard card) {
        try {
            if (!isClosed && path != null) {
                card.write(path);
            }
        } catch (IOException e) {
            LOG.info("Debug bundles may not find this node: {}", e.toString());
        }
    }

    private void acceptAll(ServerSocketChannel server) throws IOException {
        while (true) {
            connections.acquireUninterruptibly();
            SocketChannel connection = accept(server);
            inBackground(() -> {
                try (connection; ZipOutputStream zip = new ZipOutputStream(Channels.newOutputStream(connection))) {
                    diagnostics.writeTo(zip);
                } catch (IOException e) {
                    LOG.debug("Failed to send diagnostics: {}", e.toString());
                } finally {
                    connections.release();
                }
            });
        }
    }

    /** Retries while the process is out of file descriptors. */
    private static SocketChannel accept(ServerSocketChannel server) throws ClosedChannelException {
        while (server.isOpen()) {
            try {
                return server.accept();
            } catch (IOException e) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
        throw new ClosedChannelException();
    }

    static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "diagnostics");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            if (listener != null && path != null) {
                listener.close();
                Files.deleteIfExists(NodeCard.fileOf(path));
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            LOG.debug("Failed to delete {}: {}", path, e.toString());
        }
    }
}
