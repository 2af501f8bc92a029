package dev.seedlog.sim.workload.queue;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.Values;
import dev.seedlog.sim.workload.plan.WorkerPlan;

/**
 * Makes the random decisions of a share consumer (worker). Some records are poison messages, which every worker
 * releases until they reach the delivery limit. At the end of a run, workers accept all records immediately.
 */
public record WorkerBehavior(Workload workload, WorkerPlan plan, RandomSource random) {

    private static final int POISON_INTERVAL = 37;
    private static final int PERMILLE = 1_000;

    /** Decides on a record with this value. */
    public ShareValue.AckType decide(long value) {
        if (workload.ending() || plan.failPercent() == 0) {
            return ShareValue.AckType.ACCEPT;
        } else if (Values.counter(value) % POISON_INTERVAL == 0) {
            return ShareValue.AckType.RELEASE;
        }
        return switch (random.nextInt(100) / plan.failPercent()) {
            case 0 -> ShareValue.AckType.RELEASE;
            case 1 -> ShareValue.AckType.REJECT;
            case 2 -> ShareValue.AckType.RENEW;
            default -> ShareValue.AckType.ACCEPT;
        };
    }

    /** The time until the next round of acknowledgements. A stall ends around the expiry of the locks. */
    public long nextRoundNanos() {
        if (workload.ending()) {
            return 0;
        } else if (random.nextInt(100) >= plan.stallPercent()) {
            return around(plan.meanWorkNanos());
        }
        long lockNanos = Nanos.ofMillis(workload.recorder().shares().profile(plan.groupId(), 0).lockMs());
        return random.nextInt(2) == 0 ? around(lockNanos) : lockNanos - Nanos.ofMillis(random.nextInt(5));
    }

    /** A random time with this mean. */
    public long around(long meanNanos) {
        return meanNanos / PERMILLE * (100 + random.nextInt(1_800));
    }
}
