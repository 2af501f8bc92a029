package dev.seedlog.machine;

/** Limits the work that a shard's {@link StateScan}s and loading coordinators do in one event loop iteration. */
public interface ScanBudget {

    /** Whether additional entries must wait for a later iteration. */
    boolean isSpent();

    /** Charges work to the current iteration, in the units of {@code seedlog.event.loop.max.work}. */
    void spend(long work);

    /** Called when a scan pauses. Returns the delay before the scan continues; 0 means the next iteration. */
    long pauseNanos();
}
