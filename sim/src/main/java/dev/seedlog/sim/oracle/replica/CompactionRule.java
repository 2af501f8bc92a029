package dev.seedlog.sim.oracle.replica;

import dev.seedlog.sim.cluster.ReplicaLog.Entry;
import dev.seedlog.sim.cluster.ReplicaLog.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Defines which records compaction may remove: aborted records, records without a key, and records superseded by a
 * later committed record with the same key. A tombstone or transaction marker may be removed after
 * {@code delete.retention.ms}, provided that the replica no longer has any record to which it applies.
 *
 * @param isCompacted whether the log was ever compacted; otherwise it must have all records
 * @param expiredBelow the offset below which {@code delete.retention.ms} may have elapsed
 */
record CompactionRule(boolean isCompacted, long expiredBelow) {

    static final CompactionRule NONE = new CompactionRule(false, 0);

    /** The reason for which a replica must have an offset, for each offset that has one. */
    Map<Long, String> needed(NavigableMap<Long, Entry> committed, Set<Long> present) {
        Map<Long, String> needed = new HashMap<>();
        Map<Integer, Long> newestOfKeys = new HashMap<>();
        Map<Long, Map.Entry<Long, Kind>> nextMarkers = new HashMap<>();
        committed.descendingMap().forEach((offset, record) -> {
            Map.Entry<Long, Kind> marker =
                    record.kind() == Kind.TRANSACTIONAL ? nextMarkers.get(record.producerId()) : null;
            if (marker != null && present.contains(offset)) {
                needed.put(marker.getKey(), "it is the transaction marker for offset " + offset);
            }
            if (record.kind().isMarker()) {
                nextMarkers.put(record.producerId(), Map.entry(offset, record.kind()));
                addUnlessExpired(needed, offset);
            } else if (record.kind() == Kind.TRANSACTIONAL && marker == null) {
                needed.put(offset, "its transaction is open");
            } else if (record.key() != null && (marker == null || marker.getValue() == Kind.COMMIT)) {
                Long newest = newestOfKeys.putIfAbsent(record.key(), offset);
                if (newest == null && record.isTombstone()) {
                    addUnlessExpired(needed, offset);
                } else if (newest == null) {
                    needed.put(offset, "it is the latest record for its key");
                } else if (present.contains(offset)) {
                    needed.putIfAbsent(newest, "it is the tombstone for offset " + offset);
                }
            }
        });
        return needed;
    }

    private void addUnlessExpired(Map<Long, String> needed, long offset) {
        if (offset >= expiredBelow) {
            needed.put(offset, "delete.retention.ms has not elapsed");
        }
    }
}
