package dev.seedlog.sim.oracle.metadata;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.CommittedMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Checks Raft safety for the metadata log: each epoch has at most one leader (Raft 5.2), and all nodes have the same
 * committed records, even after restarts (Raft 5.4).
 */
public final class QuorumWatch implements QuorumObserver {

    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final TreeMap<Long, CommittedBatch> committed = new TreeMap<>();

    /** Checks the metadata of a new cluster, and its eligible leader replicas. */
    public QuorumWatch(CommittedMetadata metadata) {
        this(metadata, (broker, partition) -> false);
    }

    /**
     * Creates the check for a cluster whose logs may be corrupted or lost. {@code isMissingRecords} tells whether
     * that has happened to a broker's replica.
     */
    public QuorumWatch(CommittedMetadata metadata, BiPredicate<Integer, TopicPartition> isMissingRecords) {
        metadata.observe(this);
        metadata.whenNewer((before, after) -> new EligibleWatch(before, after, isMissingRecords).check());
    }

    /** Forgets all leaders and batches, because the quorum is recovered from a copy that may not contain them. */
    public void forget() {
        leaders.clear();
        committed.clear();
    }

    @Override
    public void leads(int nodeId, int epoch) {
        int leader = leaders.computeIfAbsent(epoch, unseen -> nodeId);
        Invariant.check(leader == nodeId, "quorum-one-leader", "nodes %d and %d are both leaders in the same epoch",
                leader, nodeId);
    }

    @Override
    public void committed(int nodeId, RecordBatch read) {
        CommittedBatch batch = CommittedBatch.of(read);
        CommittedBatch known = committed.computeIfAbsent(batch.baseOffset(), unseen -> batch);
        Map.Entry<Long, CommittedBatch> before = committed.lowerEntry(batch.baseOffset());
        boolean follows = before == null || before.getValue().nextOffset() <= batch.baseOffset();
        Invariant.check(follows && known.equals(batch), "quorum-committed-same",
                "node %d has committed a different batch than the other nodes at offset %d", nodeId,
                batch.baseOffset());
    }
}
