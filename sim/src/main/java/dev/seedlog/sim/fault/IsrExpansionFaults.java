package dev.seedlog.sim.fault;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Target;
import org.jspecify.annotations.Nullable;

/**
 * Delays the AlterPartition request that adds a follower to the ISR until the follower is missing committed records.
 * The controller must reject the request.
 *
 * <p>The fault forces a follower out of the ISR, lets it catch up, and waits for the leader's proposal. It then delays
 * the request, and partitions the follower from the leader. One of two things happens during the delay:
 * <ul>
 * <li>The follower loses its unflushed records and registers again (KAFKA-14139).
 * <li>The follower is fenced. The controller rejects the leader's retry, the leader commits records without the
 * follower, and the follower is unfenced.
 * </ul>
 * After the request has arrived, the leader is killed, so that a follower that was wrongly added can be elected.
 */
final class IsrExpansionFaults {

    private static final long SECOND = 1_000 * FaultSite.MILLI;
    private static final long STEP_TIMEOUT_NANOS = 15 * SECOND;
    /** Longer than a follower's restart, but shorter than the leader's broker session. */
    private static final long RESTART_DELAY_NANOS = 2_500 * FaultSite.MILLI;
    /** Longer than a broker session, and than the 10 s after which the leader retries on a new connection. */
    private static final long FENCING_NANOS = 12 * SECOND;

    private final FaultSite site;
    private final CommittedMetadata metadata;
    private final ClusterEvents events;
    private final TargetedFaults faults;
    /** The fault in progress, if any. */
    private @Nullable Injection current;

    IsrExpansionFaults(FaultSite site, CommittedMetadata metadata, ClusterEvents events, TargetedFaults faults) {
        this.site = site;
        this.metadata = metadata;
        this.events = events;
        this.faults = faults;
    }

    FaultOutcome inject(Target.Leader target, RandomSource random) {
        if (current != null) {
            return FaultOutcome.skipped("an earlier late-isr-expansion is in progress");
        }
        PartitionImage partition = partition(target);
        if (partition == null || !partition.hasLeader() || partition.replicas().size() < 2) {
            return FaultOutcome.skipped("the partition has no leader or no follower");
        }
        // Elections prefer the first replicas.
        int follower = partition.replicas().stream().filter(id -> id != partition.leader()).findFirst().orElseThrow();
        Injection injection = new Injection(follower, random.nextInt(4) > 0 && faults.mayLoseRecords(follower));
        current = injection;
        injection.begin(target, partition.leader());
        return injection.outcome;
    }

    /** Called during a node's event loop iteration, before any request of that iteration has left the node. */
    void onEvent(Event event) {
        if (current != null && event instanceof ReplicaEvent.ProposedIsr proposal) {
            current.onProposal(proposal);
        }
    }

    /** Stops waiting for a proposal. */
    void end() {
        current = null;
    }

    private @Nullable PartitionImage partition(Target.Leader target) {
        TopicImage topic = metadata.newest().topics().topic(target.topic());
        return topic == null ? null : topic.partition(target.partition());
    }

    /** The steps of one fault. */
    private final class Injection {
        private final int follower;
        private final boolean losesData;
        private final FaultOutcome.Pending outcome =
                new FaultOutcome.Pending(FaultOutcome.incomplete("no ISR expansion was sent to a controller in time"));
        private boolean isProposed;

        Injection(int follower, boolean losesData) {
            this.follower = follower;
            this.losesData = losesData;
        }

        void begin(Target.Leader target, int leader) {
            if (losesData) {
                // The records that the follower fetches after its restart are not flushed yet when it has caught up.
                faults.kill(follower, 3 * SECOND);
            } else {
                // To shrink the ISR, the leader opens the connection that will be stalled.
                Episodes.Episode cut = faults.cutBetween(follower, leader);
                events.once(() -> !isInSync(target), STEP_TIMEOUT_NANOS, cut::end);
                events.in(STEP_TIMEOUT_NANOS, cut::end);
            }
            events.in(STEP_TIMEOUT_NANOS + SECOND, () -> {
                if (!isProposed) {
                    end();
                }
            });
        }

        private boolean isInSync(Target.Leader target) {
            PartitionImage partition = partition(target);
            return partition != null && partition.isr().containsInt(follower);
        }

        void onProposal(ReplicaEvent.ProposedIsr proposal) {
            int leader = proposal.brokerId();
            if (isProposed || proposal.from().contains(follower) || !proposal.wanted().contains(follower)
                    || leader == events.controller()) {
                return;
            }
            isProposed = true;
            site.episodes().happened(FaultKind.LATE_ISR_EXPANSION);
            outcome.set(FaultOutcome.HIT);
            Episodes.Episode cut = faults.cutBetween(follower, leader);
            long delayNanos = losesData ? delayDuringRestart(leader) : delayDuringFencing(leader);
            events.in(delayNanos + 2 * SECOND, () -> {
                faults.kill(leader, 3 * SECOND);
                cut.end();
                end();
            });
        }

        /** Returns the request's delay in nanoseconds. */
        private long delayDuringRestart(int leader) {
            faults.delay(leader, ProcessRole.CONTROLLER, RESTART_DELAY_NANOS);
            // The controller notices a kill immediately, but a power failure only when the broker session expires.
            events.in(0, () -> faults.kill(follower, SECOND));
            events.in(SECOND / 2, () -> faults.cutPowerIfDown(follower));
            return RESTART_DELAY_NANOS;
        }

        /** Returns the request's delay in nanoseconds. */
        private long delayDuringFencing(int leader) {
            Episodes.Episode stall = faults.stall(leader, events.controller());
            faults.cutOff(follower, ProcessRole.CONTROLLER, FENCING_NANOS);
            long delayNanos = FENCING_NANOS + 5 * SECOND;
            events.in(delayNanos, stall::end);
            return delayNanos;
        }
    }
}
