package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Rejects the ways out of the simulation. Static initializers may take them, for example to unpack native code. */
public final class EscapeHooks {

    private static final String FAKE = "give the application an in-memory fake";

    private EscapeHooks() {
    }

    /** A link could lead out of the directory of its process. */
    @Hook(at = At.ENTRY, of = "java/nio/file/Files.createSymbolicLink")
    public static void onSymbolicLink() {
        reject("creates a symbolic link", "copy the file");
    }

    @Hook(at = At.ENTRY, of = "java/nio/channels/AsynchronousFileChannel.open")
    public static void onAsynchronousFile() {
        reject("opens an AsynchronousFileChannel", "use a FileChannel");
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
