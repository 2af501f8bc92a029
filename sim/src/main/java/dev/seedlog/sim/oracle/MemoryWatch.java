package dev.seedlog.sim.oracle;

import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.MemoryObserver;
import dev.seedlog.simworld.SimNode;

/**
 * Checks that memory usage is within each memory budget after eviction, and that completed requests have released their
 * memory.
 */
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
            recorder.broken("memory-exceeded", Scope.of(Subject.node(node.name())),
                    node + " stays " + excessBytes + " bytes above its memory budget");
        } else if (!broken && leakedBytes != 0) {
            broken = true;
            recorder.broken("memory-leaked", Scope.of(Subject.node(node.name())),
                    node + " charges " + leakedBytes + " bytes for complete requests");
        }
    }
}
