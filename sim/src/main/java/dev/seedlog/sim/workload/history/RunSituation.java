package dev.seedlog.sim.workload.history;

import dev.seedlog.histories.Situation;
import java.util.List;

/** The situations that the oracles and workloads guard, each with the violations or invariants that it tests. */
public enum RunSituation implements Situation {
    LEADER_ELECTED("a leader was elected for a partition with committed records", "replicas-differ"),
    ISR_JOINED("a replica joined the ISR of a partition with committed records", "replicas-differ", "replica-gap"),
    RETENTION_APPLIED("retention deleted records that were not uploaded", "deleted-too-early"),
    UPLOADED_SEGMENT_DELETED("a replica deleted uploaded records", "deleted-too-early", "missing-from-tiers"),
    SHARE_STATE_PRUNED("a share coordinator pruned its log", "deleted-too-early"),
    LOG_RECLAIMED("a broker deleted a log to reclaim its disk space", "deleted-too-early"),
    QUARANTINE_REFETCHED("a replica treated a quarantined file as refetched", "deleted-too-early"),
    CORRUPT_BATCH_DISCARDED("an operator discarded a corrupt batch", "deleted-too-early", "replicas-differ"),
    DISCARD_REPLICATED("corrupt replicas fetched a log with a discarded batch", "divergent-replica", "no-progress"),
    LOG_MOVED("a log with records was moved to another log directory", "wrong-copy", "replica-twice"),
    RECORDS_COMPACTED("a compacted range had fewer records than offsets", "wrong-compaction"),
    STABLE_OFFSET_HELD("an open transaction held the last stable offset below the high watermark",
            "wrong-stable-offset"),
    SEVERAL_EPOCHS_REPLICATED("a follower ended the run with records from several leader epochs", "divergent-replica"),
    BOTH_MARKERS_DECIDED("a producer both committed and aborted transactions in a partition", "wrong-marker"),
    DEAD_LETTER_DUE("a run had rejected records that had to be in a dead-letter topic", "dead-letter-lost"),
    LIVE_TOPIC_OBJECT_DELETED("a node deleted an object of an existing topic",
            "deleted-listed-object", "deleted-too-early", "foreign-object"),
    DELETED_TOPIC_OBJECT_DELETED("a node deleted an object of a deleted topic",
            "deleted-listed-object", "leftover-object"),
    MANIFEST_TAKEN_OVER("a manifest replaced a non-empty manifest from another leader epoch", "wrong-manifest"),
    TIERING_DISABLED("a manifest disabled tiered storage", "wrong-manifest"),
    MANIFEST_DROPPED_RECORDS("a manifest dropped records because of retention", "deleted-too-early"),
    ABORT_UPLOADED("a manifest listed a new segment with an aborted transaction", "wrong-upload"),
    CLEANUP_DUE("a run with obsolete objects ended with a short cleanup interval", "leftover-object"),
    REASSIGNED_DURING_DECOMMISSION("the balancer added a replica during a decommission", "unsafe-reassignment"),
    REASSIGNED_ACROSS_RACKS("the balancer reassigned a partition that spanned several racks", "unsafe-reassignment"),
    PREFERRED_LEADER_IN_MAINTENANCE("a preferred leader in maintenance mode shared the ISR with another broker",
            "maintenance-ignored"),
    REPLICA_REMOVED("a reassignment removed an original or eligible replica", "unsafe-reassignment"),
    THROTTLES_COEXISTED("the balancer changed its throttles while an operator's throttle was set", "wrong-throttle"),
    SNAPSHOT_WITH_TOPICS("a node stored a metadata snapshot that contained topics", "wrong-snapshot"),
    COORDINATOR_CONFIRMED("a broker with peers confirmed a coordinator record or a marker", "sent-before-commit"),
    CONTROLLER_CONFIRMED("a controller with peers confirmed a request", "sent-before-commit"),
    VOTE_GRANTED("a node voted for another node", "vote-forgotten"),
    QUORUM_STATE_REPLACED("a node replaced its quorum state after a vote", "vote-forgotten"),
    CONSUMER_RESPONSE_FULL("a consumer's fetch response had no space for a partition", "partition-starved"),
    FOLLOWER_RESPONSE_FULL("a follower's fetch response had no space for a partition", "partition-starved"),
    SHARE_RESPONSE_FULL("a share fetch response had no space for a partition", "partition-starved"),
    BROKER_SESSION_DUE("a broker's session was about to expire", "missed-deadline"),
    RESIGNATION_DUE("a quorum leader's fetch timeout was about to expire", "missed-deadline"),
    ISR_SHRINK_DUE("a follower's lag was about to exceed the time limit", "missed-deadline"),
    MEMBER_SESSION_DUE("a group member's session was about to expire", "missed-deadline"),
    REVOCATION_DUE("a revocation was about to time out", "missed-deadline"),
    CLASSIC_SESSION_DUE("a classic member's session was about to expire", "missed-deadline"),
    JOIN_DUE("a live classic member did not rejoin for half of the rebalance timeout", "missed-deadline"),
    SYNC_DUE("a live classic member did not sync for half of the rebalance timeout", "missed-deadline"),
    LOCK_EXPIRY_DUE("an acquisition lock was about to expire", "missed-deadline"),
    QUORUM_SETTLED("the faults ended in a quorum of several controllers with repeated elections", "repeated-elections"),
    QUORUM_RECOVERED("a recovered quorum committed metadata", "quorum-committed-same", "no-progress"),
    STALE_METADATA_RECOVERED("a quorum was recovered from a stale backup", "replicas-differ", "producer-id-reused"),
    DISK_RESERVE_REACHED("a node appended to a log with less free disk space than its reserve", "disk-reserve-used"),
    DEFAULTS_APPLIED("a topic was auto-created in a cluster with role-specific defaults", "topic-defaults"),
    HIGH_WATERMARK_REACHED("a consumer received records up to the high watermark", "above-high-watermark"),
    POSITION_TRUNCATED("a log was truncated below a consumer's position", "stale-position"),
    INNER_OFFSET_LOOKED_UP("a timestamp or epoch lookup had exactly one valid result, above offset 0", "wrong-offset"),
    STABLE_GROUP_DESCRIBED("a stable group with several partition owners was described", "group-overlap"),
    TASKS_SHARED("a streams thread acquired a task while another thread had tasks", "group-overlap"),
    INPUT_TRANSFORMED_AGAIN("a run's pipeline had to transform an input record again",
            "unprocessed", "processed-twice"),
    REASSIGNMENT_LISTED("an ongoing reassignment was listed", "wrong-reassignment"),
    DOWNGRADE_REJECTED("an unsafe metadata version downgrade was rejected", "unsafe-downgrade"),
    PRODUCER_ID_BLOCK_CHANGED("a producer got the first id of another block of producer ids", "producer-id-reused"),
    QUOTA_PRESSED("a throttled client kept sending beyond the tolerated bytes", "quota-exceeded", "throttled-too-long"),
    OTHER_PASSWORD_TRIED("a user tried a password version that the broker did not have", "wrong-password"),
    VALID_TICKET_TRIED("a broker responded to a valid Kerberos ticket", "authentication-rejected"),
    INVALID_TICKET_TRIED("a broker responded to an invalid Kerberos ticket", "plugin-bypassed"),
    POLICY_APPLIED("a policy plugin rejected a request", "plugin-bypassed"),
    VALID_TOKEN_TRIED("a broker responded to a valid OAuth token", "authentication-rejected"),
    INVALID_TOKEN_TRIED("a broker responded to an invalid OAuth token", "invalid-accepted"),
    CORRUPT_BATCH_REJECTED("a leader rejected a produced batch as corrupt", "invalid-accepted"),
    BATCH_LIMIT_REACHED("a leader rejected a batch above message.max.bytes", "invalid-accepted"),
    VALIDATED_ONLY("a request with validateOnly succeeded", "dry-run-applied"),
    CLIENT_METRICS_SCRAPED("a scrape contained metrics that a client had pushed", "invalid-scrape"),
    ADDRESS_LIMIT_REACHED("a client used all connections that its IP address was allowed", "state-limit-exceeded"),
    STALE_BROKER_EPOCH("a controller received a request with an old broker epoch", "not-fenced"),
    STALE_LEADER_EPOCH("a controller received an ISR change with an old leader epoch", "not-fenced"),
    STALE_PARTITION_EPOCH("a controller received an ISR change with an old partition epoch", "not-fenced"),
    NON_LEADER_ISR_CHANGE("a controller received an ISR change from a follower", "not-fenced"),
    FOREIGN_CLUSTER("a controller received a request with another cluster's id", "not-fenced"),
    FOREIGN_SESSION_TRIED("a user tried to continue another user's fetch session", "acl-ignored"),
    FETCH_DENIED("the hostile client's fetch of a forbidden topic was denied", "denied-read"),
    APPENDED_AFTER_REVOCATION("a record was sent while a fetch waited with a revoked permission", "denied-read"),
    SESSION_EPOCH_REJECTED("a fetch session rejected a repeated or skipped epoch", "not-fenced"),
    ZOMBIE_BATCH("a producer sent a batch with an old epoch", "not-fenced"),
    SEQUENCE_SKIPPED("a producer skipped a sequence number", "not-fenced"),
    ZOMBIE_ADD_TO_TXN("a fenced producer tried to extend its successor's transaction", "not-fenced"),
    ZOMBIE_END_TXN("a fenced producer tried to commit its successor's transaction", "not-fenced"),
    ZOMBIE_HEARTBEAT("a classic member sent a heartbeat with the previous generation", "not-fenced"),
    ZOMBIE_COMMIT("a classic member sent a commit with the previous generation", "not-fenced"),
    NON_MEMBER_COMMIT("a non-member sent a commit with the current generation", "not-fenced"),
    WRONG_MEMBER_EPOCH("a member sent a heartbeat with an epoch that it had not received", "not-fenced"),
    FOREIGN_ACK("a share consumer acknowledged a record that it had not acquired", "not-fenced"),
    SHARE_SESSION_EPOCH_REPEATED("a share consumer repeated a session epoch", "not-fenced"),
    INTERNAL_TOPIC_PROTECTED("a change to an existing internal topic was rejected", "state-limit-exceeded"),
    CONFIG_LENGTH_LIMIT_REACHED("a configuration value above the length limit was rejected", "state-limit-exceeded"),
    TOKEN_LIMIT_REACHED("a user's delegation tokens were within one token of their size limit", "state-limit-exceeded"),
    GROUP_LIMIT_REACHED("a member above the group memory budget was rejected", "state-limit-exceeded"),
    REPLICA_LIMIT_REACHED("a topic above the replica limit was rejected", "state-limit-exceeded"),
    TRANSACTION_TIMED_OUT("a transaction timed out", "missed-deadline"),
    PRODUCER_FENCED("a transactional producer was fenced", "fenced-wrongly", "transaction-rejected"),
    MEMBER_FENCED("a group member was fenced and had to join again", "group-rejected"),
    BATCH_RETRIED("a producer retried a batch", "rejected"),
    NODE_RESTARTED("a node had to recover after a restart", "no-progress"),
    TORN_BATCH_RECOVERED("a log ended with a torn batch", "corrupt"),
    QUORUM_LEADER_CHANGED("the metadata quorum elected a leader after its first leader",
            "quorum-one-leader", "quorum-committed-same"),
    ELIGIBLE_REPLICA_NEEDED("an eligible leader replica was elected", "controller-eligible-kept"),
    BROKER_UNREGISTERED("the balancer unregistered a broker", "wrong-unregistration"),
    AUTHORIZED_WRITE("a user with changing ACLs produced with permission", "denied-wrongly"),
    UNAUTHORIZED_WRITE("a user with changing ACLs produced without permission", "acl-ignored"),
    CURRENT_PASSWORD_TRIED("a user authenticated with the current password", "authentication-rejected"),
    MEMORY_EXHAUSTED("requests or responses exceeded a memory budget", "memory-exceeded", "memory-leaked"),
    BOMB_REJECTED("a share group rejected a compression bomb", "memory-leaked"),
    PRODUCER_LIMIT_REACHED("a marker arrived at the producer id limit", "state-limit-exceeded");

    private final String title;
    @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
    private final List<String> violations;

    RunSituation(String title, String... violations) {
        this.title = title;
        this.violations = List.of(violations);
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public List<String> violations() {
        return violations;
    }
}
