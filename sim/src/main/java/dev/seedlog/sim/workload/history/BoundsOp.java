package dev.seedlog.sim.workload.history;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.OpValue;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** A ListOffsets operation in the history. It is not recorded for topics that are deleted and created again. */
public final class BoundsOp {

    private final Recorder recorder;
    private final int key;
    private final @Nullable Invocation open;

    public BoundsOp(Recorder recorder, TopicPlan topic, int key) {
        this.recorder = recorder;
        this.key = key;
        this.open = topic.churned() ? null
                : recorder.admins().invoke(F.LIST_OFFSETS, new OpValue.Bounds(key, -1, -1), Extras.NONE);
    }

    /**
     * Records the result.
     *
     * @param start the first offset, or -1 if it was not requested
     * @param end the end offset, or -1 if it was not requested
     */
    public void found(long start, long end) {
        if (open != null) {
            open.ok(new OpValue.Bounds(key, start, end));
        }
    }

    /** Records that the result is unknown. */
    public void abandoned() {
        if (open != null) {
            open.fail(Extras.of(Extras.ERROR, new Keyword("abandoned")));
        }
    }

    public void failed(ErrorCode error) {
        if (open != null) {
            open.fail(Extras.of(Extras.ERROR, RegisterOp.keyword(error)));
        }
    }
}
