package dev.seedlog.machine;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the excess of a shard's {@link ReclaimableState}, oldest first, whichever coordinator partition holds it.
 *
 * <p>Requests do not wait for the deletion. A partition that cannot append, for example below
 * {@code min.insync.replicas}, is skipped, and is tried again if the younger state was not enough.
 */
public final class StateReclaimer {

    private final ReclaimableState state;
    private final ScanBudget scans;
    private final Consumer<String> reclaim;
    private final Timer timer;
    /** The last part that the current pass has tried to delete; null between passes. */
    private ReclaimableState.@Nullable Part tried;

    private StateReclaimer(ReclaimableState state, Timers timers, ScanBudget scans, Consumer<String> reclaim) {
        this.state = state;
        this.scans = scans;
        this.reclaim = reclaim;
        this.timer = timers.create("state-reclaimer", this::advance);
    }

    /**
     * Keeps the reclaimable state of a budget within the memory that the other state leaves.
     *
     * @param reclaim submits the command that deletes the reclaimable part of the entry with this id, and that charges
     *     its work to {@code scans}
     */
    public static void start(UserBudget budget, Timers timers, ScanBudget scans, Consumer<String> reclaim) {
        StateReclaimer reclaimer = new StateReclaimer(budget.reclaimable(), timers, scans, reclaim);
        reclaimer.state.whenExcessive(reclaimer::wake);
    }

    private void wake() {
        if (!timer.armed()) {
            timer.startIn(0);
        }
    }

    private void advance() {
        while (state.hasExcess()) {
            if (scans.isSpent()) {
                timer.startIn(scans.pauseNanos());
                return;
            }
            tried = state.after(tried);
            if (tried == null) {
                timer.startIn(StateScan.RETRY_NANOS);
                return;
            }
            reclaim.accept(tried.entryId());
        }
        tried = null;
        state.onShrunk();
    }
}
