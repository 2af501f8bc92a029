package dev.seedlog.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.DirectoryIds;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.replica.follower.PartitionFollower;
import dev.seedlog.replica.leader.BrokerRegistrations;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** This broker's replica of a partition, in any state. */
public final class Replica {

    private final Uuid topicId;
    private final String topic;
    private final int partition;
    private final boolean olderThanProcess;
    private @Nullable PartitionLog log;
    private LossReport lossReport = LossReport.NONE;
    private @Nullable PartitionLeader leader;
    private @Nullable PartitionFollower follower;
    private ErrorCode unavailable = ErrorCode.NOT_LEADER_OR_FOLLOWER;
    @LateInit
    private PartitionImage metadata;
    private @Nullable PartitionImage awaitingLead;
    private boolean repairFailed;
    private boolean resignationRejected;
    private Uuid assignedDirectory = DirectoryIds.UNASSIGNED;

    Replica(Uuid topicId, String topic, int partition, boolean olderThanProcess) {
        this.olderThanProcess = olderThanProcess;
        this.topicId = topicId;
        this.topic = topic;
        this.partition = partition;
    }

    public Uuid topicId() {
        return topicId;
    }

    /** The topic name. */
    public String topic() {
        return topic;
    }

    /** The partition number. */
    public int partition() {
        return partition;
    }

    TopicPartition name() {
        return new TopicPartition(topic, partition);
    }

    TopicPartitionId id() {
        return new TopicPartitionId(topicId, partition);
    }

    /** Whether the metadata had this replica when the process started, so that an earlier one may have had a log. */
    boolean isOlderThanProcess() {
        return olderThanProcess;
    }

    LossReport lossReport() {
        return lossReport;
    }

    void setLossReport(LossReport next) {
        lossReport = next;
    }

    /** The log; null while it is being opened, and if that failed. */
    public @Nullable PartitionLog log() {
        return log;
    }

    /** The log, for callers that know that this replica has been opened. */
    public PartitionLog requireLog() {
        return requireNonNull(log());
    }

    /** The leader state; null if {@link #unavailable()} returns an error. */
    public @Nullable PartitionLeader leader() {
        return leader;
    }

    /** The leader, for callers that know that this replica leads. */
    public PartitionLeader requireLeader() {
        return requireNonNull(leader());
    }

    /** The follower state for consumers that fetch from this broker (KIP-392). */
    public @Nullable PartitionFollower follower() {
        return follower;
    }

    /** The error for clients; NONE if this broker is the leader. */
    public ErrorCode unavailable() {
        return leader == null ? unavailable : ErrorCode.NONE;
    }

    /** The log directory of this replica in the metadata. */
    Uuid assignedDirectory() {
        return assignedDirectory;
    }

    /** The partition in the newest metadata. */
    public PartitionImage metadata() {
        return metadata;
    }

    /** Whether the log has damage while this broker is in the ISR, and another member could lead in its place. */
    boolean shouldResign(int brokerId, BrokerRegistrations brokers) {
        return !requireLog().damage().isEmpty() && metadata.isr().containsInt(brokerId)
                && metadata.isr().stream().anyMatch(id -> id != brokerId && brokers.isActive(id) && mayRepairThis(id));
    }

    /** Whether an elected replica leaves the leadership to another one. Kafka's controller would never elect that. */
    boolean awaitsResignation(int brokerId, BrokerRegistrations brokers) {
        return !resignationRejected && shouldResign(brokerId, brokers);
    }

    /** Records whether the controller has rejected the last resignation, because it knows none. */
    void setResignationRejected(boolean rejected) {
        resignationRejected = rejected;
    }

    /** A follower with damage of its own is tried once. Otherwise damaged replicas would resign in turn for ever. */
    private boolean mayRepairThis(int otherBrokerId) {
        return !repairFailed || leader == null || !leader.isKnownDamaged(otherBrokerId);
    }

    /** Records whether this replica has followed a leader that could not repair its present damage. */
    void setRepairFailed(boolean failed) {
        repairFailed = failed;
    }

    /**
     * Whether this replica may have an empty log although an offline directory could contain its records. It may if the
     * partition is still in its first epochs, so no broker has restarted as its leader: each restart raises both
     * epochs. A replica that has not reported a directory yet may too, unless it can be elected before it has fetched.
     */
    boolean mayBeginEmpty(int brokerId) {
        return metadata.leaderEpoch() == 0 && metadata.partitionEpoch() == 0
                || metadata.directoryOf(brokerId).equals(DirectoryIds.UNASSIGNED) && !metadata.mayBeElected(brokerId);
    }

    void metadata(PartitionImage image) {
        metadata = image;
    }

    void assignedTo(Uuid directory) {
        assignedDirectory = directory;
        if (lossReport == LossReport.SENT && directory.equals(DirectoryIds.INCOMPLETE)) {
            lossReport = LossReport.RECORDED;
        }
    }

    void opened(PartitionLog newLog) {
        log = newLog;
    }

    void follow(PartitionFollower newFollower) {
        follower = newFollower;
    }

    void lead(PartitionLeader newLeader) {
        leader = newLeader;
        awaitingLead = null;
    }

    /** Makes this broker the leader as soon as the log is appendable. */
    void awaitLead(PartitionImage image) {
        awaitingLead = image;
    }

    /** The metadata of the leadership that waits for the log. */
    @Nullable PartitionImage awaitingLead() {
        return awaitingLead;
    }

    /** Ends the current leader epoch. Waiting requests get the error. */
    void end(ErrorCode why) {
        unavailable = why;
        awaitingLead = null;
        PartitionLeader ended = leader;
        leader = null;
        if (ended != null) {
            ended.end(why);
        }
        PartitionFollower unfollowed = follower;
        follower = null;
        if (unfollowed != null) {
            unfollowed.end(why);
        }
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
