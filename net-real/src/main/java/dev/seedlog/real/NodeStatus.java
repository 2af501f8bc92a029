package dev.seedlog.real;

import dev.seedlog.base.HostPort;
import org.jspecify.annotations.Nullable;

/** Records the lifecycle events from one run of a node, so that any thread can query the node's status. */
public final class NodeStatus implements NodeListener {

    /** The exit status of a node that is running, or was abandoned. */
    public static final int NO_EXIT = -1;

    private volatile boolean wasReady;
    private volatile int exitStatus = NO_EXIT;
    private volatile @Nullable String failure;

    /** Whether the node has become ready for clients. It may have ended since. */
    public boolean wasReady() {
        return wasReady;
    }

    /** 0 after a clean shutdown, more after a failure, otherwise {@link #NO_EXIT}. */
    public int exitStatus() {
        return exitStatus;
    }

    /** The reason why the node has failed. */
    public @Nullable String failure() {
        return failure;
    }

    @Override
    public void ready(HostPort bootstrap) {
        wasReady = true;
    }

    @Override
    public void fatal(int status, String why) {
        failure = why;
        exitStatus = status;
    }

    @Override
    public void stopped() {
        exitStatus = 0;
    }
}
