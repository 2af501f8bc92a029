package dev.seedlog.log.compaction;

import dev.seedlog.log.producer.EndTransactionMarkerReader;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.record.RecordBatch;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tracks transactions during compaction to decide which transactional batches can be discarded. Records from aborted
 * transactions are discarded, and a transaction marker can be discarded once no records of its transaction remain.
 * Batches must be passed in log order.
 */
final class CleanedTransactions {

    private static final class Aborted {
        private final AbortedTransaction transaction;
        private boolean hasBatches;

        private Aborted(AbortedTransaction transaction) {
            this.transaction = transaction;
        }
    }

    private final PriorityQueue<AbortedTransaction> coming =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Map<Long, Aborted> aborted = new LinkedHashMap<>();
    private final Set<Long> committed = new LinkedHashSet<>();
    private final EndTransactionMarkerReader marker = new EndTransactionMarkerReader();
    private final Consumer<AbortedTransaction> kept;

    /** {@code kept} receives each aborted transaction whose marker is kept. */
    CleanedTransactions(Consumer<AbortedTransaction> kept) {
        this.kept = kept;
    }

    /** Registers the aborted transactions that overlap the batches about to be checked. */
    void add(List<AbortedTransaction> transactions) {
        coming.addAll(transactions);
    }

    /**
     * Checks the next batch, which must be complete.
     *
     * @return whether it can be removed: it has records of an aborted transaction, or the marker of a transaction
     *     without remaining records
     */
    boolean isDiscarded(RecordBatch batch) {
        while (!coming.isEmpty() && coming.peek().firstOffset() <= batch.lastOffset()) {
            AbortedTransaction transaction = coming.poll();
            if (!aborted.containsKey(transaction.producerId())) {
                aborted.put(transaction.producerId(), new Aborted(transaction));
            }
        }
        return batch.isControl() ? isMarkerDiscarded(batch) : isDataDiscarded(batch);
    }

    private boolean isMarkerDiscarded(RecordBatch batch) {
        if (batch.recordCount() == 0) {
            return true;
        }
        if (!marker.read(batch.buffer(), batch.recordsBufferOffset(), batch.recordsSizeBytes())) {
            return false;
        }
        if (!marker.isAbort()) {
            return !committed.remove(batch.producerId());
        }
        Aborted ended = aborted.remove(batch.producerId());
        if (ended == null || !ended.hasBatches) {
            return true;
        }
        kept.accept(ended.transaction);
        return false;
    }

    private boolean isDataDiscarded(RecordBatch batch) {
        if (!batch.isTransactional()) {
            return false;
        }
        Aborted of = aborted.get(batch.producerId());
        if (of == null) {
            committed.add(batch.producerId());
            return false;
        }
        of.hasBatches = true;
        return true;
    }
}
