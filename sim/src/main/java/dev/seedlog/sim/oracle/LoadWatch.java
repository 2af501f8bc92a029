package dev.seedlog.sim.oracle;

import dev.seedlog.env.LoadProbes;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimNode;
import java.util.function.LongSupplier;

/**
 * Checks that the memory and the work of client requests are bounded in one process, and that no waiting request
 * starves. Reports the first violation.
 *
 * <p>A budget that misses some memory still appears to be within its limit. Charges are therefore also compared with
 * the buffers that the pool has handed out. Likewise, requests are counted where they start, not in the scheduler.
 */
final class LoadWatch implements LoadProbes {

    private static final int MAX_CONTROL_LOOP_REQUESTS = 32;
    /** The checks are a second apart. The control loop may pause a user for one second. */
    private static final int MAX_IDLE_CHECKS = 3;

    private final SimNode node;
    private final Recorder recorder;
    private final LaneWatch lanes = new LaneWatch();
    /** The memory that queued work retains in all budgets of the process. */
    private long processRetainedBytes;
    private boolean hasReported;

    LoadWatch(SimNode node, Recorder recorder) {
        this.node = node;
        this.recorder = recorder;
    }

    long retainedBytes() {
        return processRetainedBytes;
    }

    @Override
    public void memoryChecked(long excessBytes, long leakedBytes) {
        if (excessBytes > 0) {
            broken("memory-exceeded", "stays " + excessBytes + " bytes above its memory budget");
        } else if (leakedBytes != 0) {
            broken("memory-leaked", "charges " + leakedBytes + " bytes for complete requests");
        }
    }

    @Override
    public void retainedMemoryChanged(long moreBytes, long totalBytes) {
        processRetainedBytes += moreBytes;
        if (totalBytes < 0) {
            broken("memory-uncharged", "released " + -totalBytes + " bytes more than its queued work had retained");
        }
    }

    @Override
    public void buffersRecycled(long usedBytes, long retainedBytes, LongSupplier connectionBytes) {
        if (usedBytes > retainedBytes) {
            // Very large buffers are reserved from the node's heap instead of a budget.
            long chargedBytes = retainedBytes + connectionBytes.getAsLong() + node.total(NodeTotal.RESERVATIONS);
            if (usedBytes > chargedBytes) {
                broken("memory-uncharged",
                        "uses " + usedBytes + " bytes of request buffers, but charges only " + chargedBytes);
            }
        }
    }

    @Override
    public void requestQueued(Object connection, Object server, Object lane) {
        lanes.add(connection, server, lane);
    }

    @Override
    public void requestStarted(Object connection, Object server, Object lane) {
        if (lanes.hasEarlierRequest(connection, server, lane)) {
            broken("request-overtaken", "started a request before an earlier request in " + lane);
        }
        lanes.remove(connection);
    }

    @Override
    public void requestDropped(Object connection) {
        lanes.remove(connection);
    }

    @Override
    public void requestStillQueued(Object connection) {
        if (processRetainedBytes == 0 && lanes.countIdleCheck(connection) > MAX_IDLE_CHECKS) {
            broken("request-stalled", "kept a request waiting for " + MAX_IDLE_CHECKS
                    + " seconds, although no queued work was going to free memory");
        }
    }

    @Override
    public void controlRequestsStarted(int count) {
        if (count > MAX_CONTROL_LOOP_REQUESTS) {
            broken("control-loop-flooded", "started " + count + " client requests in one control loop iteration");
        }
    }

    private void broken(String kind, String what) {
        if (!hasReported) {
            hasReported = true;
            recorder.broken(kind, Scope.of(Subject.node(node.name())), node + " " + what);
        }
    }
}
