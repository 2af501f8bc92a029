package dev.seedlog.controller.call;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;

/** Collects the metadata records for one request, and limits their number so that they fit in one batch. */
public final class RecordList {

    /** The limit, as in Kafka. */
    static final int MAX_RECORDS = 10_000;

    private final List<MetadataRecord> records = new ArrayList<>();
    private int requestedPartitions;

    public void add(MetadataRecord record) {
        reserve(1);
        records.add(record);
    }

    public void add(WireMessage value) {
        add(MetadataRecord.of(value));
    }

    public void addAll(RecordList more) {
        reserve(more.records.size());
        records.addAll(more.records);
    }

    /** Rejects the request if {@code more} additional records would exceed the limit. */
    private void reserve(int more) {
        requireWithinLimit(records.size(), more);
    }

    /**
     * Rejects the request if its new partitions exceed the limit. Partitions count even if their topic is rejected
     * afterwards, so that the limit also bounds the placement work.
     */
    public void reservePartitions(int count) {
        requireWithinLimit(Math.max(records.size(), requestedPartitions), count);
        requestedPartitions += count;
    }

    private static void requireWithinLimit(int used, int more) {
        assert used <= MAX_RECORDS : "the limit was bypassed";
        if (more > MAX_RECORDS - used) {
            throw new RejectedException(ErrorCode.POLICY_VIOLATION, "The request needs more than " + MAX_RECORDS
                    + " metadata records, which is more than one operation may write.");
        }
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    public List<MetadataRecord> list() {
        return records;
    }
}
