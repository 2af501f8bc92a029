package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;

/**
 * Rejects operations that would bypass the simulation, such as using a real socket. Static initializers are exempt, for
 * example so that they can unpack native code.
 */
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

    @Hook(at = At.ENTRY, of = "java/nio/channels/spi/AsynchronousChannelProvider.provider")
    public static void onAsynchronousSocket() {
        reject("opens an asynchronous socket channel", "use a SocketChannel or a Socket");
    }

    /** A socket is real if it has a proxy, or if it or its provider was created outside of the run. */
    @Hook(at = At.ENTRY, of = {"sun/nio/ch/Net.connect", "sun/nio/ch/Net.bind"})
    public static void onRealSocket() {
        reject("uses a socket of the real machine", "create a TCP socket in the process, without a proxy");
    }

    @Hook(at = At.ENTRY, of = "java/lang/ProcessBuilder.start")
    public static void onSpawn() {
        reject("starts a program", FAKE);
    }

    private static void reject(String action, String remedy) {
        if (ScheduledThread.isScheduled()) {
            throw ScheduledThread.require().process().reject(action, remedy);
        }
    }
}
