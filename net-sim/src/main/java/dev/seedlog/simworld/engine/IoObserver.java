package dev.seedlog.simworld.engine;

/**
 * Observes network traffic and file changes in a simulation. Implementations must not modify the simulation or schedule
 * events.
 */
public interface IoObserver {

    /** Ignores everything. */
    IoObserver NONE = new IoObserver() {
    };

    /**
     * Bytes have left a node.
     *
     * @param connection the same number at both ends
     * @param byOpener whether the sender has opened the connection
     * @param bytes valid during the call
     */
    default void onSent(long connection, boolean byOpener, String from, String to, byte[] bytes) {
    }

    /** The receiving program has read the next bytes that {@link #onSent} has reported. */
    default void onRead(long connection, boolean byOpener, int lengthBytes) {
    }

    /** Both ends of a connection are closed. This may be reported more than once. */
    default void onClosed(long connection) {
    }

    /** A node writes to a file. */
    default void onWrite(String node, String path) {
    }

    /** A node truncates, renames or deletes a file or directory. A rename reports both names. */
    default void onReplace(String node, String path) {
    }

    /** The flush of a file has ended. */
    default void onFlushed(String node, String path, long beganNanos, boolean failed) {
    }

    /** A simulation event, such as an event loop iteration, is about to run. */
    default void beforeEvent() {
    }

    /** An event of the world has ended, so no program is in the middle of a turn. */
    default void afterEvent() {
    }
}
