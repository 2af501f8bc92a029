package dev.seedlog.simworld.disk;

import dev.seedlog.env.DiskException;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a host's per-process file descriptor limit ({@code ulimit -n}). Both files and connections count toward the
 * limit, but only file operations fail when it is reached.
 */
public final class SimDescriptors {

    private int max = Integer.MAX_VALUE;
    private int rejectedOpens;
    private int foreign;

    /** Sets the limit, also for running processes. */
    public void limit(int newMax) {
        max = newMax;
    }

    /** Lets a library take the descriptors that the process has left, until {@link #vacate}. */
    public void exhaust(int openDescriptors) {
        foreign = Math.max(foreign, max - openDescriptors);
    }

    /** Returns the descriptors of {@code SimNode.exhaustDescriptors}. */
    public void vacate() {
        foreign = 0;
    }

    public boolean hasFree(int openDescriptors) {
        return openDescriptors < max - foreign;
    }

    public int max() {
        return max;
    }

    /** The number of operations that have failed at the limit. */
    public int rejectedOpens() {
        return rejectedOpens;
    }

    public @Nullable DiskException failureOfOpen(String path, int openDescriptors) {
        if (hasFree(openDescriptors)) {
            return null;
        }
        rejectedOpens++;
        return new DiskException(DiskException.Kind.TOO_MANY_OPEN_FILES, path, "cannot open", null);
    }
}
