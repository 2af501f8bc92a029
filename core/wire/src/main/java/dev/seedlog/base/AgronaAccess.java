package dev.seedlog.base;

import org.agrona.concurrent.UnsafeBuffer;

/** Checks whether Agrona's buffers work in this JVM. They need access to {@code jdk.internal.misc}. */
public final class AgronaAccess {

    /** The JVM option that gives the access. */
    public static final String JVM_FLAG = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    private AgronaAccess() {
    }

    /**
     * Creates a buffer as a test.
     *
     * @throws IllegalStateException if that fails; the message contains the missing JVM option
     */
    public static void verify() {
        try {
            new UnsafeBuffer(new byte[Long.BYTES]).putLong(0, 1);
        } catch (RuntimeException | LinkageError e) {
            throw new IllegalStateException("this JVM must be started with " + JVM_FLAG, e);
        }
    }
}
