package dev.seedlog.server.share;

import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.record.RecordBatch;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/** Identifies the batches that belong to aborted transactions. Batches must be checked in log order. */
final class AbortedBatches {

    private final PriorityQueue<AbortedTransaction> coming =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    /** The offset of the abort marker for each producer whose aborted transaction has started. */
    private final Map<Long, Long> markers = new LinkedHashMap<>();

    AbortedBatches(List<AbortedTransaction> aborted) {
        coming.addAll(aborted);
    }

    boolean contains(RecordBatch batch) {
        while (!coming.isEmpty() && coming.peek().firstOffset() <= batch.lastOffset()) {
            AbortedTransaction begun = coming.remove();
            markers.merge(begun.producerId(), begun.lastOffset(), Math::max);
        }
        return batch.isTransactional() && markers.getOrDefault(batch.producerId(), -1L) > batch.lastOffset();
    }
}
