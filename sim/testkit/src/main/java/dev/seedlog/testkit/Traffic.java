package dev.seedlog.testkit;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.journal.RecordRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records the order in which application processes receive produce acknowledgements and send offset commits.
 * {@link PipelineAssert#commitsAfterOutput} uses this order to detect offsets that were committed too early.
 */
final class Traffic {

    /**
     * A request to commit an offset outside of a transaction.
     *
     * @param records the records that no earlier request of its group has covered
     */
    record Commit(long sequence, long nanos, String process, String group, RecordRange records) {
    }

    private final Map<RecordRange, Long> acknowledgements = new HashMap<>();
    private final Map<Map.Entry<String, TopicPartition>, Long> maxOffsets = new HashMap<>();
    private final List<Commit> commits = new ArrayList<>();
    private long sequence;

    void onAcknowledged(RecordRange records) {
        sequence++;
        for (long offset = records.first(); offset <= records.last(); offset++) {
            acknowledgements.putIfAbsent(new RecordRange(records.partition(), offset, offset), sequence);
        }
    }

    /** Returns the records that this request is the first to cover, or null. */
    @Nullable RecordRange onCommit(long nanos, String process, String group, TopicPartition partition, long offset) {
        long covered = maxOffsets.getOrDefault(Map.entry(group, partition), 0L);
        if (offset <= covered) {
            return null;
        }
        maxOffsets.put(Map.entry(group, partition), offset);
        RecordRange records = new RecordRange(partition, covered, offset - 1);
        commits.add(new Commit(++sequence, nanos, process, group, records));
        return records;
    }

    /** The first request of a group that covers a record. */
    Optional<Commit> commitOf(String group, RecordRange record) {
        return commits.stream().filter(commit -> commit.group.equals(group) && commit.records.contains(record))
                .findFirst();
    }

    boolean wasAcknowledgedBefore(RecordRange record, Commit commit) {
        return acknowledgements.getOrDefault(record, Long.MAX_VALUE) < commit.sequence;
    }
}
