package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** Rejects the ways out of the simulation. Static initializers may take them, for example to unpack native code. */
public final class EscapeHooks {

    private static final String FAKE = "give the application an in-memory fake";
    private static final String FILES = "java/nio/file/Files.";
    private static final String WITH_OPTIONS =
            "(Ljava/nio/file/Path;Ljava/util/Set;[Ljava/nio/file/attribute/FileAttribute;)Ljava/nio/channels/";
    /** The flag {@code O_RDWR} of RandomAccessFile. */
    private static final int READ_WRITE = 2;

    private EscapeHooks() {
    }

    @Hook(at = At.ENTRY, of = {"java/io/File.mkdir", "java/io/File.createNewFile", "java/io/File.renameTo",
        FILES + "newOutputStream", FILES + "createDirectory", FILES + "move",
        FILES + "createLink", FILES + "createSymbolicLink", "java/io/File.createTempFile", "java/io/File.deleteOnExit",
        "java/nio/channels/AsynchronousFileChannel.open"})
    public static void onWrite(Object file) {
        if (Baton.isScheduled()) {
            boolean isOfStreams = StackWalker.getInstance().walk(
                    frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".internals.StateDirectory")));
            reject("writes to " + file, isOfStreams ? "replace RocksDB by in-memory stores" : FAKE);
        }
    }

    /** Applications clean up files that they never wrote in a simulation. */
    @Hook(at = At.ENTRY, of = {"java/io/File.delete", FILES + "delete", FILES + "deleteIfExists"})
    public static void onDelete(Object file) {
        if (Baton.isScheduled() && Files.exists(Path.of(file.toString()), LinkOption.NOFOLLOW_LINKS)) {
            reject("deletes " + file, FAKE);
        }
    }

    @Hook(at = At.ENTRY, of = FILES + "copy")
    public static void onCopy(Object source, Object target) {
        if (target instanceof Path) {
            onWrite(target);
        }
    }

    @Hook(at = At.ENTRY, of = "java/io/FileOutputStream.open")
    public static void onOpenStream(Object stream, String file) {
        onWrite(file);
    }

    @Hook(at = At.ENTRY, of = "java/io/RandomAccessFile.open")
    public static void onOpenRandomAccess(Object opened, String file, int mode) {
        if ((mode & READ_WRITE) != 0) {
            onWrite(file);
        }
    }

    @Hook(at = At.ENTRY, of = {FILES + "newByteChannel" + WITH_OPTIONS + "SeekableByteChannel;",
        "java/nio/channels/FileChannel.open" + WITH_OPTIONS + "FileChannel;"})
    public static void onOpenChannel(Path file, Set<? extends OpenOption> options) {
        if (options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND)) {
            onWrite(file);
        }
    }

    @Hook(at = At.ENTRY, of = "org/rocksdb/RocksDB.open")
    public static void onOpenRocksDb() {
        reject("opens RocksDB", "use an in-memory store");
    }

    @Hook(at = At.ENTRY, of = "java/net/Socket.connect(Ljava/net/SocketAddress;I)V")
    public static void onConnect(Object socket, SocketAddress address) {
        if (address instanceof InetSocketAddress peer) {
            reject("opens a blocking socket to " + peer.getHostString() + ":" + peer.getPort(), FAKE);
        }
    }

    @Hook(at = At.ENTRY, of = "java/net/ServerSocket.bind")
    public static void onListen() {
        reject("listens on a socket", "start the application without its web server");
    }

    @Hook(at = At.ENTRY, of = "java/lang/ProcessBuilder.start")
    public static void onSpawn() {
        reject("starts a program", FAKE);
    }

    @Hook(at = At.ENTRY, of = "java/lang/ThreadBuilders.newVirtualThread", since = 19)
    public static void onVirtualThread() {
        reject("creates a virtual thread", "use platform threads in this test");
    }

    private static void reject(String action, String remedy) {
        if (Baton.isScheduled()) {
            throw Baton.require().process().reject(action, remedy);
        }
    }
}
