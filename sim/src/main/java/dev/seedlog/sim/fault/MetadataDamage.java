package dev.seedlog.sim.fault;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.draw.FaultKind;
import dev.seedlog.sim.draw.Plan;
import org.jspecify.annotations.Nullable;

/**
 * Flips bits in the metadata log and its snapshots. The files are not restored, so the node must detect the corruption
 * and fetch the log again.
 *
 * <p>A majority of the voters always remains intact so that the quorum can elect a leader. A broker-only node may be
 * targeted at any time. A controller is targeted only if there are at least three static voters and no voter currently
 * has a corrupt log.
 */
final class MetadataDamage {

    /** The time after which the end of a repair is durable, even on a stuck disk. */
    private static final long SETTLE_NANOS = 15_000 * FaultSite.MILLI;
    private static final int SNAPSHOT_ONE_IN = 3;

    private final FaultSite site;
    private final Plan plan;
    private final boolean keepsCheckpoints;
    private @Nullable MetadataFiles damagedVoter;
    @LateInit
    private String damagedFile;
    private long setAsideBefore;
    private long healedAtNanos;

    MetadataDamage(FaultSite site, Plan plan) {
        this.site = site;
        this.plan = plan;
        this.keepsCheckpoints = !plan.has(FaultKind.LOST_CHECKPOINTS);
    }

    FaultOutcome flip(ServerNode server, RandomSource random) {
        boolean isVoterDamaged = isVoterDamaged();
        if (!plan.mayDamageMetadataOf(server.id()) || server.isController() && isVoterDamaged) {
            return FaultOutcome.skipped("the fault budget forbids it, because the quorum cannot spare this voter");
        }
        MetadataFiles files = new MetadataFiles(server.node().disk(), server.directories().get(0));
        String name = random.nextInt(SNAPSHOT_ONE_IN) == 0 ? files.damageSnapshot(random) : null;
        if (name == null && keepsCheckpoints) {
            // After a power failure, only the checkpoint distinguishes a corrupt batch from a torn write.
            name = files.damageSegment(random, files.checkpointedHighWatermark());
        }
        if (name != null && server.isController()) {
            damagedVoter = files;
            damagedFile = name;
            setAsideBefore = files.setAside();
            healedAtNanos = Long.MAX_VALUE;
        }
        return name != null ? FaultOutcome.HIT : FaultOutcome.skipped("its variant found no file that may be damaged");
    }

    private boolean isVoterDamaged() {
        if (damagedVoter == null) {
            return false;
        }
        boolean isHealed = !damagedVoter.isUnderRepair()
                && (damagedVoter.setAside() > setAsideBefore || !damagedVoter.has(damagedFile));
        long now = site.world().nowNanos();
        healedAtNanos = isHealed ? Math.min(healedAtNanos, now) : Long.MAX_VALUE;
        return !isHealed || now - healedAtNanos < SETTLE_NANOS;
    }
}
