package dev.seedlog.sim.workload.history;

import static dev.seedlog.histories.Excuse.Reason.inherent;
import static dev.seedlog.histories.Excuse.Reason.kafka;
import static dev.seedlog.histories.Excuse.Reason.knownIssue;

import dev.seedlog.histories.Excuse;

/**
 * The exceptions in the checks of responses, deadlines and controller decisions. {@link Recorder#excuses} counts them.
 */
@SuppressWarnings("ImmutableEnumChecker") // The fields are immutable.
public enum ProtocolExcuse implements Excuse {
    WARM_CORRUPTION("A client may receive a corrupt batch that the running broker wrote or verified in the last"
            + " minute.",
            knownIssue("Consumers can receive a batch that was corrupted within a minute")),
    ONLY_COPY_CORRUPT(
            "A fetch by Kafka's consumer may fail with `CORRUPT_MESSAGE` while the only copy of a batch in the"
                    + " partition is corrupt, and for 30 s afterward.",
            knownIssue("Corruption of the only copy cannot be repaired")),
    KAFKA_LEADER_REMOVAL("A reassignment may remove a replica without confirmation by the leader if the leader is an"
            + " Apache Kafka broker.",
            knownIssue("A mixed Kafka and Seedlog cluster can lose acknowledged records")),
    RETRIABLE_ERROR("A valid request may time out or get any retriable error.",
            inherent("Faults, elections and stale metadata cause these errors, and clients retry.")),
    HOSTILE_OVERLOAD("In a run with a hostile client, a valid request may get `POLICY_VIOLATION`.",
            inherent("A flood can fill a memory budget, and the broker must then reject new state.")),
    LOST_SHARE_STATE("After the fault budget was exceeded, a share fetch may get `UNKNOWN_SERVER_ERROR`, and an offset"
            + " reset may get `FENCED_STATE_EPOCH`.",
            kafka("Brokers return these errors if the share coordinator or the group coordinator has lost records.")),
    LATE_SHARE_REQUEST("A share consumer may get `INVALID_SHARE_SESSION_EPOCH` after one of its requests got no"
            + " response.",
            kafka("A session is identified only by group and member, so a delayed request can use up an epoch of the"
                    + " member's next session (KIP-932).")),
    DELETED_PRODUCER_STATE("A transaction may fail with `OUT_OF_ORDER_SEQUENCE_NUMBER` if the producer's previous batch"
            + " in one of its partitions was deleted.",
            kafka("A follower that restarts at the leader's log start offset has no producer state, and after a marker"
                    + " `ProducerAppendInfo` accepts only sequence 0.")),
    EXPIRED_PRODUCER("A hostile client's stale epoch or skipped sequence number may be accepted after its transactional"
            + " id has expired, or three seconds after its first batch.",
            kafka("A broker accepts any epoch and sequence number from a producer whose state has expired (KIP-360).")),
    LATE_INIT_PRODUCER_ID("A producer may be fenced in its first transaction, while it bumps its epoch, or if another"
            + " producer has used its transactional id.",
            kafka("A delayed or repeated InitProducerId request fences the current producer (KIP-360).")),
    STATIC_MEMBER("A static member may get `FENCED_INSTANCE_ID`, may miss a rebalance without being removed, and"
            + " subscribes again at the end of a run.",
            kafka("A delayed join replaces the member, and a classic group neither removes it nor rebalances when"
                    + " it rejoins (KIP-345).")),
    HEARTBEAT_WHILE_LOADING("A heartbeat with a wrong generation may succeed unless the coordinator was active from the"
            + " request to the response.",
            kafka("`GroupCoordinatorService.heartbeat` returns no error while the coordinator is loading.")),
    KAFKA_HIGH_WATERMARK("An Apache Kafka broker may return records above the high watermark in the same response.",
            kafka("`Partition.readRecords` takes the high watermark before it reads the log.")),
    OLD_FETCH_VERSION("A consumer with an old Fetch version may miss a log truncation, and may get"
            + " `OFFSET_OUT_OF_RANGE` from a deposed leader.",
            kafka("Old versions do not contain the leader epochs (KIP-320).")),
    TRUNCATED_READ("A consumer may be told that records it has read were truncated, once committed records may be"
            + " lost or if the topic is recreated.",
            inherent("The records may really be gone.")),
    STALE_CONFIG_READ("In a cluster with several nodes, topic settings are checked for linearizability only at the"
            + " end of a run.",
            kafka("A broker responds from its own copy of the metadata, which may lag.")),
    DELETED_TOPIC("Offset commits, lookups and share group resets are not checked for a topic that is deleted and"
            + " created again, and such a topic may be missing transaction markers.",
            inherent("A request that names the topic may apply to either topic.")),
    RESET_BELOW_POSITION("A pipeline may process records again if it resets an out-of-range position to a lower offset"
            + " in a topic whose records are deleted.",
            kafka("Retention neither flushes nor replicates the new log start offset first, so a power failure or a"
                    + " failover can undo a deletion before `auto.offset.reset` has listed the earliest offset.")),
    MAX_TIMESTAMP_DELETED("A lookup of the largest timestamp may return an offset below the log start offset.",
            kafka("`UnifiedLog.fetchOffsetByTimestamp` searches whole segments, including their deleted records.")),
    SECURITY_CHANGE(
            "Until the workload ends, authorization and authentication are compared with the ACLs and credentials"
                    + " that the same broker describes, and only if they do not change during the attempt.",
            kafka("A broker decides from its own copy of the metadata, which may lag.")),
    FORWARDED_PERMISSION("The permission for a request that is forwarded to the controller is never revoked.",
            kafka("The controller authorizes the request with its own ACLs, which may be newer (KIP-590).")),
    QUOTA_TOLERANCE("A throttled client that reconnects may use another burst allowance.",
            kafka("A throttled fetch is not charged, so it does not show that the allowance is used up (KIP-219).")),
    PAUSED_NODE("A timeout starts again after a process pause or a stalled event loop.",
            inherent("The node cannot act, and its pending input may renew the timeout.")),
    LEADER_UNABLE_TO_ACT("A timeout starts again or is dropped when its leader changes, shuts down, loads its state,"
            + " loses the log directory, or has fewer than `min.insync.replicas` in-sync replicas.",
            kafka("Timers are not replicated, and only an active leader can append the result.")),
    DEADLINE_TOLERANCE("A node may act 500 ms late, and a missing record counts only once the log is committed up to"
            + " the deadline.",
            inherent("A timer waits for other work, and a slow disk or network delays the commit.")),
    ISR_CHANGE_PENDING("A leader need not shrink the ISR while the result of its previous AlterPartition request is"
            + " unknown.",
            kafka("A leader has at most one pending ISR change, which it retries until it has a result (KIP-497).")),
    POSTPONED_EXPIRATION("A group and its offsets need not expire between a JoinGroup request and the group's next"
            + " record, or while the group has a malformed subscription, an unresolved regular expression or offsets"
            + " in an open transaction.",
            kafka("`offsetExpirationCondition` is empty during a classic rebalance, and the other states also keep"
                    + " offsets (KAFKA-19163).")),
    UNDECODABLE_REQUEST("The checks of responses and timeouts ignore malformed requests, and the checks of responses"
            + " also ignore messages above 64 KiB.",
            inherent("Only hostile clients send such requests, and a malformed request has no meaning.")),
    VOTE_DESTROYED("A node may forget its vote after a fault has changed its `quorum-state` file, and after a quorum"
            + " recovery from a backup.",
            inherent("The file is the only record of the vote.")),
    BOOTSTRAP_SNAPSHOT("A metadata snapshot is not compared with the log while the metadata is empty.",
            kafka("The bootstrap snapshot has voters that the first leader has not yet copied into the log"
                    + " (KIP-853).")),
    METADATA_NOT_REPLAYED(
            "If a cluster starts or recovers from a metadata snapshot, that snapshot and earlier snapshots"
                    + " are not checked.",
            inherent("The log that preceded the snapshot no longer exists."));

    private final String description;
    private final Reason reason;

    ProtocolExcuse(String description, Reason reason) {
        this.description = description;
        this.reason = reason;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Reason reason() {
        return reason;
    }
}
