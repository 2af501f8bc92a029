package dev.seedlog.histories;

import java.util.List;

/** The situations that the history checkers guard, each with the anomalies that it can reveal. */
public enum HistorySituation implements Situation {
    DURABLE_RECORD_DUE("a final read had to return an acknowledged record", "lost-write", "unseen"),
    OFFSET_OBSERVED_AGAIN("a poll returned an offset whose value was already known",
            "inconsistent-offsets", "unwritten"),
    SENT_AFTER_OTHER_PRODUCER("a record was sent after another producer's record was written", "G0-realtime"),
    RETRY_STORED("a record that an idempotent producer had retried was in the log", "duplicate"),
    ORDERED_RETRY_STORED("a record that an order-preserving producer had retried was in the log",
            "nonmonotonic-send", "int-nonmonotonic-send"),
    ABORTED_RECORD_PASSED("a read_committed consumer read a record that was sent after an abort", "G1a"),
    REJECTED_RECORD_PASSED("a consumer read a record that was sent after a rejected record", "G1a"),
    GAP_WITHIN_POLL("a poll skipped offsets before a record that it returned", "int-poll-skip"),
    GAP_AFTER_POLL("a consumer's position skipped offsets after a poll's last record", "poll-skip"),
    POLL_CONTINUED("a poll returned several records from the previous poll's position",
            "nonmonotonic-poll", "int-nonmonotonic-poll"),
    POSITION_OUT_OF_RANGE("a position that a consumer had reached by polling was out of range", "offset-out-of-range"),
    END_LISTED("the end offset of a non-empty, unreplicated partition was listed", "nonmonotonic-latest"),
    POLL_DURING_TRANSACTION("a read_committed consumer polled a partition with a transaction in progress",
            "uncommitted-read"),
    INDETERMINATE_TRANSACTION_READ("a multi-partition transaction with an unknown outcome was read", "torn"),
    CONSUMPTION_CONTINUED("a transaction consumed a partition after another transaction of its group",
            "consumed-twice"),
    GENERATION_CHANGED("a classic member joined another generation", "nonmonotonic-generation"),
    GENERATION_SHARED("several classic members owned partitions in one generation", "group-overlap"),
    MEMBER_EPOCH_CHANGED("a member's epoch changed without a join", "nonmonotonic-generation"),
    OWNER_CHANGED("two members of a consumer group committed as owners of the same partition", "group-overlap"),
    REVOKED_PARTITION_COMMIT("a member tried to commit a revoked partition with an old epoch", "stale-commit"),
    OLD_GENERATION_COMMIT("a classic member tried to commit with an old generation", "stale-commit"),
    COMMIT_REPLACED("a member committed an offset over an earlier commit", "nonmonotonic-commit"),
    COMMIT_FETCHED("an offset was fetched after several commits", "lost-commit", "uncommitted-offset"),
    OVERWRITTEN_REGISTER_READ("a register was read after two completed writes", "nonlinearizable"),
    LIST_MULTIPLE_APPENDS_READ("a list read ended with several appends of another transaction", "G1b"),
    LIST_VERSIONS_READ("two non-empty versions of a list were read",
            "incompatible-order", "duplicate-elements", "unwritten"),
    LIST_READ_AFTER_ABORT("a list was read after an aborted append", "G1a"),
    SEVERAL_LISTS_APPENDED("a committed transaction appended to several lists", "G0"),
    LISTS_READ_AND_APPENDED("a committed transaction read one list and appended to another list",
            "G1c", "G-single-item", "G-nonadjacent-item", "G2-item"),
    KNOWN_RECORD_DELIVERED("a share group received an offset whose value was known", "share-wrong-record"),
    SHARE_ABORT_PASSED("a read_committed share group received a record that was sent after an abort",
            "share-uncommitted"),
    DELIVERY_LIMIT_REACHED("a record reached the delivery limit", "share-delivery-count", "share-lost"),
    RELEASED_AT_DELIVERY_LIMIT("a record was released at the delivery limit", "share-delivery-count"),
    REDELIVERED_AFTER_RELOAD("a record with a persisted delivery count was delivered after a reload",
            "share-delivery-count"),
    UNRELEASED_RECORD_REDELIVERED("a record that a live member had not released was delivered again", "share-overlap"),
    ACK_AFTER_TAKEOVER("a member tried to acknowledge a record that another member had acquired", "share-stale-ack"),
    RECORD_LIMIT_REACHED("a share fetch reached its record limit", "share-too-many-records"),
    DELIVERED_AFTER_RELOAD("a share partition with finished records delivered a record after a reload",
            "share-redelivered"),
    START_LISTED_AFTER_RELOAD("a share partition's advanced start offset was listed again after a reload",
            "share-nonmonotonic-start"),
    START_PASSED_REDELIVERY("a share partition's start offset passed a redelivered record", "share-lost"),
    SHARE_PARTITION_DRAINED("a share partition that keeps all records had to be drained at the end",
            "share-stalled", "share-lag");

    private final String title;
    @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
    private final List<String> violations;

    HistorySituation(String title, String... violations) {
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
