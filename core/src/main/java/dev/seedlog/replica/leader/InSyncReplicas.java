package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.MinIsr;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.replica.metrics.IsrMeters;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AlterPartitionRequest.BrokerState;
import dev.seedlog.wire.message.AlterPartitionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of a partition in one leader epoch: the committed ISR, the proposed ISR, and the state of the followers.
 *
 * <p>The controller owns the ISR, and the leader proposes changes with AlterPartition. While that request is in flight,
 * the leader cannot know which ISR the controller would elect from. So the high watermark waits for the members of
 * both, the <i>maximal</i> ISR (KIP-497):
 *
 * <pre>
 * committed   proposed    the high watermark waits for
 * [1, 2, 3]   [1, 2]      1, 2, 3   the removal may be rejected
 * [1, 2]      [1, 2, 3]   1, 2, 3   the addition may be committed already
 * </pre>
 *
 * <p>A proposal carries the partition epoch that it is based on, so the controller rejects it if another change came
 * first. It also carries each member's broker epoch, because a follower may have restarted with an empty disk since its
 * last fetch (KIP-903).
 * <p>A removed member stays in the maximal ISR until the metadata log shows its removal. The AlterPartition response is
 * not enough: {@code min.insync.replicas} may have been raised in the meantime, in which case the removed member is an
 * eligible leader replica, and nothing may be committed without it.
 *
 * <p>Invariant: at most one proposal is pending, and the maximal ISR includes the controller's ISR.
 */
final class InSyncReplicas {

    private final LeaderContext context;
    private final IsrMeters changes;
    private final Map<Integer, FollowerProgress> followers = new TreeMap<>();
    /** All assigned replicas, including the leader. */
    private IntList replicas;
    /** The assignment in the latest metadata, including any reassignment in progress. */
    private ReplicaAssignment assignment;
    /** The latest committed ISR, from the metadata or from an AlterPartition response. */
    private IntList committed;
    /** The pending proposal; null if there is none. */
    private @Nullable IntList proposed;
    /** The partition epoch of {@code committed}. */
    private int partitionEpoch;
    /** The partition epoch in the latest metadata, which can lag behind an AlterPartition response. */
    private int metadataEpoch;
    /** The latest partition epoch that is known to have no eligible leader replicas, or -1. */
    private int epochWithoutElr;

    /** Creates the replica state at the start of a leader epoch. {@code changes} counts ISR expansions and shrinks. */
    InSyncReplicas(LeaderContext context, PartitionImage image, IsrMeters changes) {
        this.context = context;
        this.changes = changes;
        this.replicas = image.replicas();
        this.assignment = image.assignment();
        this.committed = image.isr();
        this.partitionEpoch = image.partitionEpoch();
        this.metadataEpoch = partitionEpoch;
        this.epochWithoutElr = image.elr().isEmpty() ? partitionEpoch : -1;
        long now = context.nowNanos();
        for (int replica : replicas) {
            if (replica != context.brokerId()) {
                FollowerProgress follower = new FollowerProgress(replica);
                if (committed.containsInt(replica)) {
                    follower.assumeCaughtUp(now);
                }
                followers.put(replica, follower);
            }
        }
    }

    /**
     * Applies a metadata change within the same leader epoch, ignoring older partition epochs. The current partition
     * epoch is not ignored: it may have come from an AlterPartition response, which contains the ISR but not the
     * assignment.
     */
    void update(PartitionImage image) {
        metadataEpoch = image.partitionEpoch();
        if (image.partitionEpoch() < partitionEpoch) {
            return;
        }
        replicas = image.replicas();
        assignment = image.assignment();
        epochWithoutElr = image.elr().isEmpty() ? image.partitionEpoch() : -1;
        followers.keySet().removeIf(id -> !replicas.containsInt(id));
        for (int replica : replicas) {
            if (replica != context.brokerId()) {
                followers.computeIfAbsent(replica, FollowerProgress::new);
            }
        }
        if (image.partitionEpoch() > partitionEpoch) {
            become(image.isr(), image.partitionEpoch());
        }
    }

    /**
     * Applies the response to an AlterPartition request.
     *
     * @return true if it changed the state
     */
    boolean committed(AlterPartitionResponse.PartitionData state) {
        if (state.partitionEpoch() < partitionEpoch) {
            return false;
        }
        become(state.isr(), state.partitionEpoch());
        return true;
    }

    private void become(IntList isr, int epoch) {
        assert epoch >= partitionEpoch : "the partition epoch must not decrease";
        changes.changed(committed.size(), isr.size());
        for (FollowerProgress follower : followers.values()) {
            if (committed.containsInt(follower.brokerId()) && !isr.containsInt(follower.brokerId())) {
                follower.onLeftIsr(epoch);
            }
        }
        committed = isr;
        partitionEpoch = epoch;
        proposed = null;
    }

    /** The follower that the pending proposal adds; null if it adds none. */
    @Nullable FollowerProgress joining() {
        return requireNonNull(proposed).stream().filter(id -> !isCommitted(id)).findFirst().map(followers::get)
                .orElse(null);
    }

    /** Drops the proposal, because the controller did not attempt it. */
    void withdraw() {
        assert proposed != null : "there is no proposal to withdraw";
        proposed = null;
    }

    /** Whether a proposal is in flight, or its result is not in the metadata yet. */
    boolean isProposing() {
        return proposed != null;
    }

    /** The state of a follower; null if the broker has no replica. */
    @Nullable FollowerProgress follower(int brokerId) {
        return followers.get(brokerId);
    }

    /** Records the size of the batches that were read for a broker, if it still has a replica. */
    void sent(int brokerId, int sizeBytes) {
        FollowerProgress follower = followers.get(brokerId);
        if (follower != null) {
            follower.sent(sizeBytes);
        }
    }

    /** Whether a reassignment adds a broker's replica. */
    boolean isAdded(int brokerId) {
        return assignment.adding().containsInt(brokerId);
    }

    /** Whether the committed ISR allows the controller to complete a reassignment. */
    boolean isReassignmentReady(MinIsr minIsr) {
        return assignment.isReadyToComplete(committed, minIsr);
    }

    /** The state for metrics. */
    IsrStatus status(int minimum) {
        return new IsrStatus(committed.size(), assignment.replicationFactor(), minimum,
                assignment.isChanging());
    }

    /**
     * See {@link ReplicaAssignment#effectiveMinIsr}. A Kafka controller may have kept a replica eligible because it
     * expects commits to stop at Kafka's higher minimum, so that minimum applies unless the ELR is known to be empty.
     */
    int effectiveMinIsr(MinIsr setting) {
        int minIsr = setting.forPartition(assignment);
        return epochWithoutElr == partitionEpoch ? assignment.effectiveMinIsr(minIsr)
                : Math.min(minIsr, replicas.size());
    }

    int replicaCount() {
        return replicas.size();
    }

    /** The size of the committed ISR. */
    int committedCount() {
        return committed.size();
    }

    /** The size of the maximal ISR. */
    int maximalCount() {
        int count = committed.size();
        if (proposed != null) {
            for (int i = 0; i < proposed.size(); i++) {
                count += committed.containsInt(proposed.getInt(i)) ? 0 : 1;
            }
        }
        return count;
    }

    /** Whether a broker is in the committed ISR. */
    boolean isCommitted(int brokerId) {
        return committed.containsInt(brokerId);
    }

    /** Ends the idle state of all followers, because the log has changed. */
    void wakeFollowers() {
        for (FollowerProgress follower : followers.values()) {
            follower.wake();
        }
    }

    /** Whether a broker is in the maximal ISR. */
    boolean isInMaximal(int brokerId) {
        return committed.containsInt(brokerId) || (proposed != null && proposed.containsInt(brokerId))
                || (metadataEpoch < partitionEpoch && isRemovedAheadOfMetadata(brokerId));
    }

    private boolean isRemovedAheadOfMetadata(int brokerId) {
        FollowerProgress follower = followers.get(brokerId);
        return follower != null && follower.leftIsrInEpoch() > metadataEpoch;
    }

    /**
     * The smallest end offset of the maximal ISR and of followers that are about to join it. If joining followers were
     * ignored, they might never catch up with an advancing high watermark.
     *
     * @param ownEnd the leader's end offset; with flushed acknowledgements, the flushed end offset
     * @param logEnd the leader's log end offset
     */
    long minEnd(long ownEnd, long logEnd) {
        long min = ownEnd;
        for (FollowerProgress follower : followers.values()) {
            if (follower.endOffset() < min && counts(follower, logEnd)) {
                min = follower.endOffset();
            }
        }
        return min;
    }

    /** Whether the high watermark waits for a follower. */
    boolean counts(FollowerProgress follower, long logEnd) {
        if (isInMaximal(follower.brokerId())) {
            return true;
        }
        return follower.isCaughtUp(logEnd, context.nowNanos(), context.lagNanos()) && mayJoin(follower)
                && !follower.isLowOnSpace();
    }

    /** The followers in the committed ISR that have {@code offset}, or whose log ends there. */
    List<ReadableFollower> readable(long offset) {
        List<ReadableFollower> readable = new ArrayList<>(followers.size());
        for (FollowerProgress follower : followers.values()) {
            if (committed.containsInt(follower.brokerId()) && follower.hasFetched() && follower.endOffset() >= offset
                    && follower.startOffset() <= offset) {
                readable.add(new ReadableFollower(follower.brokerId(), follower.endOffset(),
                        follower.lagNanos(context.nowNanos())));
            }
        }
        return readable;
    }

    /** The smallest log start offset of all live replicas, including the leader. */
    long minStart(long ownStart) {
        long min = ownStart;
        for (FollowerProgress follower : followers.values()) {
            if (context.brokers().isActive(follower.brokerId())) {
                min = Math.min(min, follower.startOffset());
            }
        }
        return min;
    }

    /**
     * Whether a follower can be added to the ISR: it is not a member, is active, and has fetched with its current
     * broker epoch.
     */
    boolean mayExpand(FollowerProgress follower) {
        return proposed == null && !committed.containsInt(follower.brokerId()) && mayJoin(follower);
    }

    private boolean mayJoin(FollowerProgress follower) {
        int id = follower.brokerId();
        return follower.hasFetched() && !follower.isBackingOff() && context.brokers().isActive(id)
                && (follower.brokerEpoch() == FollowerProgress.UNKNOWN
                        || follower.brokerEpoch() == context.brokers().epoch(id));
    }

    /** Proposes the ISR with one more member. */
    List<BrokerState> expandBy(FollowerProgress follower) {
        assert !isCommitted(follower.brokerId()) && follower.hasFetched() : "only a fetching follower can join";
        List<Integer> ids = new ArrayList<>(committed);
        ids.add(follower.brokerId());
        return propose(ids);
    }

    /**
     * Proposes the ISR without lagging members.
     *
     * @return null if no member lags
     */
    @Nullable List<BrokerState> shrink(long logEnd) {
        if (proposed != null) {
            return null;
        }
        List<Integer> kept = new ArrayList<>();
        for (int member : committed) {
            FollowerProgress follower = followers.get(member);
            boolean isCaughtUp =
                    follower != null && follower.isCaughtUp(logEnd, context.nowNanos(), context.lagNanos());
            if (member == context.brokerId() || isCaughtUp) {
                kept.add(member);
            }
        }
        return kept.size() == committed.size() ? null : propose(kept);
    }

    /** Proposes the ISR without one member. */
    List<BrokerState> shrinkBy(FollowerProgress follower) {
        return propose(committed.stream().filter(id -> id != follower.brokerId()).toList());
    }

    /** Proposes the current ISR, to confirm the leadership or a reassignment. */
    List<BrokerState> unchanged() {
        return propose(committed);
    }

    private List<BrokerState> propose(List<Integer> ids) {
        assert proposed == null : "only one ISR change may be in flight";
        proposed = IntList.copyOf(ids);
        return members(ids);
    }

    private List<BrokerState> members(List<Integer> ids) {
        List<BrokerState> members = new ArrayList<>(ids.size());
        for (int id : ids) {
            FollowerProgress follower = followers.get(id);
            long epoch = follower == null ? context.brokers().epoch(id) : follower.brokerEpoch();
            members.add(BrokerState.builder().brokerId(id).brokerEpoch(epoch).build());
        }
        return members;
    }

    /** The ISR that the controller has committed. */
    IntList committed() {
        return committed;
    }

    /** The proposed ISR; null if no proposal is pending. */
    @Nullable IntList proposed() {
        return proposed;
    }

    /** The partition epoch that a proposal is based on. */
    int partitionEpoch() {
        return partitionEpoch;
    }

    /** The offset up to which all followers have compacted, including those outside the ISR. */
    long minCleanOffset() {
        long min = Long.MAX_VALUE;
        for (FollowerProgress follower : followers.values()) {
            min = Math.min(min, follower.cleanOffset());
        }
        return min;
    }

    /** The followers, by broker id. */
    Iterable<FollowerProgress> followers() {
        return followers.values();
    }
}
