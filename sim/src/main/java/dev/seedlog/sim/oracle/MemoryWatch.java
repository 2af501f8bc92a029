package dev.seedlog.sim.oracle;

import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.MemoryObserver;
import dev.seedlog.simworld.SimNode;

/** Checks that each memory budget holds after its evictions, and that complete requests have returned their memory. */
public final class MemoryWatch implements MemoryObserver {

    private final Recorder recorder;
    private boolean broken;

    /** Reports the first violation to a recorder. */
    public MemoryWatch(Recorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public void memoryChecked(SimNode node, long excessBytes, long leakedBytes) {
        if (!broken && excessBytes > 0) {
            broken = true;
            recorder.broken("memory-exceeded", node + " stays " + excessBytes + " bytes above its memory budget");
        } else if (!broken && leakedBytes != 0) {
            broken = true;
            recorder.broken("memory-leaked", node + " charges " + leakedBytes + " bytes for complete requests");
        }
    }
}
