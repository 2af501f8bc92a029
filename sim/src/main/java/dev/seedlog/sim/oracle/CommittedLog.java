package dev.seedlog.sim.oracle;

import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ReplicaLog.Entry;
import dev.seedlog.sim.cluster.ReplicaLog.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The committed records of a partition. A record is added as soon as a broker reports it as committed or a client reads
 * it. From then on, every elected leader and ISR member must have it. Each difference is described to {@code wrong}.
 */
final class CommittedLog {

    /** The largest log start offset of any replica. After a power failure, some deleted segments may be there again. */
    long startOffset;
    /** The offset after the last committed record. */
    long endOffset;
    /** The largest high watermark that any replica has reported. Unlike {@link #endOffset}, it never lags. */
    long maxHighWatermark;
    private final TreeMap<Long, Entry> records = new TreeMap<>();
    /** The first offsets of the open transactions, by producer id. */
    private final Map<Long, Long> openTransactions = new HashMap<>();

    /**
     * Adds the records of a replica below its high watermark.
     *
     * @param mayReplace whether committed records may be lost, and replaced in later epochs
     */
    void commit(ReplicaLog replica, long highWatermark, boolean mayReplace, Differences wrong) {
        replica.records().headMap(highWatermark).forEach((offset, record) -> {
            commit(offset, record, mayReplace, wrong);
            if (offset >= endOffset && record.kind().isMarker()) {
                openTransactions.remove(record.producerId());
            } else if (offset >= endOffset && record.kind() == Kind.TRANSACTIONAL) {
                openTransactions.putIfAbsent(record.producerId(), offset);
            }
        });
        endOffset = Math.max(endOffset, Math.min(highWatermark, replica.endOffset()));
    }

    /** Adds one committed record. */
    void commit(long offset, Entry record, boolean mayReplace, Differences wrong) {
        Entry known = records.put(offset, record);
        if (known != null && (!mayReplace || known.epoch() == record.epoch())) {
            compare(offset, known, record, wrong);
        }
    }

    /** The first offset of the open transactions, at least the log start offset; without any, the high watermark. */
    long lastStableOffset(long highWatermark) {
        return openTransactions.values().stream().map(first -> Math.max(first, startOffset))
                .reduce(highWatermark, Math::min);
    }

    /** Checks that a replica has all committed records from the log start offset on, or those that compaction keeps. */
    void checkComplete(ReplicaLog replica, boolean compacted, Differences wrong) {
        Set<Long> kept = compacted ? keptByCompaction() : records.keySet();
        records.tailMap(startOffset).forEach((offset, record) -> {
            if (replica.records().containsKey(offset)) {
                compare(offset, record, replica.records().get(offset), wrong);
            } else if (offset >= replica.endOffset() || kept.contains(offset)) {
                wrong.add(offset,
                        "lacks offset " + offset + ", committed in epoch " + record.epoch() + "; its log ends at "
                                + replica.endOffset() + ", the committed log at " + endOffset);
            }
        });
    }

    /**
     * The offsets that compaction must keep: transaction markers, and the newest record of each key. A record of a
     * transaction counts if its next marker is a commit. No run lasts for {@code delete.retention.ms}.
     */
    private Set<Long> keptByCompaction() {
        Set<Long> kept = new HashSet<>();
        Set<Integer> keys = new HashSet<>();
        Map<Long, Kind> nextMarkers = new HashMap<>();
        records.descendingMap().forEach((offset, record) -> {
            if (record.kind().isMarker()) {
                nextMarkers.put(record.producerId(), record.kind());
                kept.add(offset);
            } else if ((record.kind() == Kind.PLAIN || nextMarkers.get(record.producerId()) == Kind.COMMIT)
                    && record.key() != null && keys.add(record.key())) {
                kept.add(offset);
            }
        });
        return kept;
    }

    private static void compare(long offset, Entry known, Entry other, Differences wrong) {
        if (!known.equals(other)) {
            wrong.add(offset, "has another record at offset " + offset + ", of epoch " + other.epoch()
                    + ", than the one that was committed in epoch " + known.epoch());
        }
    }
}
