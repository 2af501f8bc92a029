package dev.seedlog.log.producer;

import dev.seedlog.base.Nanos;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.Sequences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a log's idempotent producers (KIP-98, KIP-679) and open transactions, like Kafka's ProducerStateManager. The
 * state is derived entirely from the batches in the log. Every replica therefore has it, and a new leader can recognize
 * retries of batches that the previous leader appended.
 *
 * <p>For example, if a producer's last batch had epoch 3 and sequence numbers 15 to 17:
 *
 * <pre>
 * incoming batch                result
 * epoch 3, from sequence 18     appended
 * epoch 3, sequences 15 to 17   duplicate; returns the original offsets (likewise for the four preceding batches)
 * epoch 3, other sequences      rejected as out of order
 * epoch 4, from sequence 0      appended; sequence numbers restart in each epoch
 * epoch 2                       rejected because the producer is fenced
 * </pre>
 *
 * <p>An unknown producer may start at any sequence number, because its state may have expired. Followers skip
 * validation.
 *
 * <p>A transaction opens with its first batch and ends with its marker. It holds back the last stable offset until the
 * marker is below the high watermark, because until then a failover could remove the marker.
 *
 * <p>Updates have two phases. {@link #prepare} validates a batch against all earlier batches, including batches that
 * are queued but not yet written, and stages the changes. {@link #commit} applies the staged changes after the write
 * succeeds, and {@link #rollback} discards them if the write fails.
 */
public final class ProducerStateManager {

    /** The number of ended transactions that a replay remembers. A single segment can contain millions. */
    static final int MAX_REPLAYED_TRANSACTIONS = 256;

    /** A transaction; {@code lastOffset} is the offset of its marker, or -1 while it is open. */
    private record Transaction(long producerId, long firstOffset, long lastOffset, boolean aborted) {
    }

    /** The state as of the last write, by producer id. */
    private final Map<Long, ProducerEntry> producers = new LinkedHashMap<>();
    /** Staged entries that include queued batches, by producer id. */
    private final Map<Long, ProducerEntry> prepared = new LinkedHashMap<>();
    private final List<ProducerEntry> preparedInOrder = new ArrayList<>(0);
    /** The transactions that queued batches open or end, in log order. */
    private final List<Transaction> preparedTransactions = new ArrayList<>(0);
    /** Open transactions, by first offset. */
    private final TreeMap<Long, Transaction> ongoing = new TreeMap<>();
    /** Ended transactions whose markers are not yet below the high watermark, by first offset. */
    private final TreeMap<Long, Transaction> unreplicated = new TreeMap<>();
    private final EndTransactionMarkerReader marker = new EndTransactionMarkerReader();

    /** {@link #unreplicated} may omit transactions whose markers are below this offset. */
    private long omittedMarkersBelow;
    /** Producers that last wrote below this offset are <i>restored</i>: the time of that write is unknown. */
    private long restoredBelow;
    /** The number of staged entries for previously unknown producers. */
    private int newProducers;
    private long duplicateFirstOffset;
    private long duplicateLastOffset;
    private long duplicateTimestampMs;

    /**
     * Checks a batch that will get {@code baseOffset}, and prepares its changes if it may be appended. A control batch
     * must be complete.
     */
    public AppendStatus prepare(RecordBatch batch, long baseOffset, AppendOrigin origin) {
        if (!batch.hasProducerId()) {
            return AppendStatus.APPENDED;
        }
        if (batch.isControl()) {
            return prepareMarker(batch, baseOffset, origin);
        }
        ProducerEntry known = known(batch.producerId());
        if (origin == AppendOrigin.CLIENT && known != null && isDuplicate(known, batch)) {
            return AppendStatus.DUPLICATE;
        }
        AppendStatus rejection = rejectionOf(known, batch, origin);
        if (rejection != null) {
            return rejection;
        }
        ProducerEntry entry = entryToChange(batch.producerId());
        entry.enterEpoch(batch.producerEpoch());
        entry.addBatch(batch.lastSequence(), baseOffset + batch.lastOffsetDelta(), batch.lastOffsetDelta(),
                batch.maxTimestamp());
        if (batch.isTransactional() && entry.transactionFirstOffset == ProducerEntry.NO_TRANSACTION) {
            entry.transactionFirstOffset = baseOffset;
            preparedTransactions.add(new Transaction(batch.producerId(), baseOffset, -1, false));
        }
        return AppendStatus.APPENDED;
    }

    /**
     * Whether an idempotent producer has retried a batch that is already in the log. A batch of an ended transaction
     * does not count: after an abort, librdkafka may use its sequences for other records, which would be lost.
     */
    private boolean isDuplicate(ProducerEntry known, RecordBatch batch) {
        if (known.epoch != batch.producerEpoch()) {
            return false;
        }
        int found = known.find(batch.baseSequence(), batch.lastSequence());
        if (found < 0 || (batch.isTransactional() && !known.isInOpenTransaction(found))) {
            return false;
        }
        duplicateFirstOffset = known.firstOffsetOf(found);
        duplicateLastOffset = known.lastOffsetOf(found);
        duplicateTimestampMs = known.timestampOf(found);
        return true;
    }

    private static @Nullable AppendStatus rejectionOf(@Nullable ProducerEntry known, RecordBatch batch,
            AppendOrigin origin) {
        if (known == null || origin == AppendOrigin.REPLICATION) {
            return null;
        }
        if (batch.producerEpoch() < known.epoch) {
            return AppendStatus.INVALID_PRODUCER_EPOCH;
        }
        if (origin == AppendOrigin.CLIENT && !isInSequence(known, batch)) {
            return AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER;
        }
        return known.transactionFirstOffset != ProducerEntry.NO_TRANSACTION && !batch.isTransactional()
                ? AppendStatus.INVALID_TXN_STATE : null;
    }

    private static boolean isInSequence(ProducerEntry known, RecordBatch batch) {
        if (known.epoch == RecordBatch.NO_PRODUCER_EPOCH) {
            return true;
        }
        if (batch.producerEpoch() != known.epoch) {
            return batch.baseSequence() == 0;
        }
        int last = known.lastSequence();
        return last == RecordBatch.NO_SEQUENCE ? batch.baseSequence() == 0
                : Sequences.follows(last, batch.baseSequence());
    }

    /**
     * Whether a client's batch may be the retry of a corrupt batch that was skipped when this state was rebuilt.
     * Appending such a retry would duplicate its records. So would OUT_OF_ORDER_SEQUENCE_NUMBER, after which the
     * producer resends the records in a new epoch. Any producer may have written the corrupt batch, so a batch is
     * certainly new only if it continues a write that follows the corruption.
     *
     * @param unreplayedEndOffset the offset after the last skipped batch; 0 if no batch was skipped
     */
    public boolean mayBeUndetectedRetry(RecordBatch batch, long unreplayedEndOffset) {
        if (unreplayedEndOffset == 0 || !batch.hasProducerId()) {
            return false;
        }
        ProducerEntry known = known(batch.producerId());
        if (known == null) {
            return true;
        }
        if (batch.producerEpoch() < known.epoch || isDuplicate(known, batch)) {
            return false;
        }
        return Math.max(known.lastOffset(), known.epochBumpOffset) < unreplayedEndOffset || !isInSequence(known, batch);
    }

    /** Whether the producer has an open transaction in this epoch, taking queued batches into account. */
    public boolean hasTransaction(long producerId, short producerEpoch) {
        ProducerEntry entry = known(producerId);
        return entry != null && entry.epoch == producerEpoch
                && entry.transactionFirstOffset != ProducerEntry.NO_TRANSACTION;
    }

    /** Whether a newer epoch of the producer is known, taking queued batches into account. */
    public boolean isFenced(long producerId, short producerEpoch) {
        ProducerEntry entry = known(producerId);
        return entry != null && producerEpoch < entry.epoch;
    }

    /** Whether the producer is known, taking queued batches into account. */
    public boolean isKnown(long producerId) {
        return known(producerId) != null;
    }

    /**
     * Validates a transaction marker whose producer epoch must be higher than the transaction's epoch (KIP-1228). A
     * repeated marker is a {@link AppendStatus#DUPLICATE}, because the coordinator retries until it receives a response
     * (KAFKA-19999).
     */
    public AppendStatus checkRaisedEpoch(long producerId, short producerEpoch) {
        ProducerEntry entry = known(producerId);
        if (entry == null || producerEpoch > entry.epoch) {
            return AppendStatus.APPENDED;
        }
        boolean isRepeated = producerEpoch == entry.epoch
                && entry.transactionFirstOffset == ProducerEntry.NO_TRANSACTION;
        return isRepeated ? AppendStatus.DUPLICATE : AppendStatus.INVALID_PRODUCER_EPOCH;
    }

    private AppendStatus prepareMarker(RecordBatch batch, long baseOffset, AppendOrigin origin) {
        int readable = Math.min(batch.recordsSizeBytes(), EndTransactionMarkerReader.MAX_BYTES);
        if (!marker.read(batch.buffer(), batch.recordsBufferOffset(), readable)) {
            return AppendStatus.APPENDED;
        }
        ProducerEntry known = known(batch.producerId());
        if (known != null && origin != AppendOrigin.REPLICATION) {
            if (batch.producerEpoch() < known.epoch) {
                return AppendStatus.INVALID_PRODUCER_EPOCH;
            }
            if (marker.coordinatorEpoch() < known.coordinatorEpoch) {
                return AppendStatus.TRANSACTION_COORDINATOR_FENCED;
            }
        }
        ProducerEntry entry = entryToChange(batch.producerId());
        if (entry.transactionFirstOffset != ProducerEntry.NO_TRANSACTION) {
            preparedTransactions.add(new Transaction(batch.producerId(), entry.transactionFirstOffset, baseOffset,
                    marker.isAbort()));
            entry.transactionFirstOffset = ProducerEntry.NO_TRANSACTION;
        }
        if (entry.epoch != batch.producerEpoch()) {
            entry.epochBumpOffset = baseOffset;
        }
        entry.enterEpoch(batch.producerEpoch());
        entry.coordinatorEpoch = marker.coordinatorEpoch();
        entry.lastTimestampMs = batch.maxTimestamp();
        return AppendStatus.APPENDED;
    }

    private @Nullable ProducerEntry known(long producerId) {
        ProducerEntry entry = prepared.get(producerId);
        return entry != null ? entry : producers.get(producerId);
    }

    private ProducerEntry entryToChange(long producerId) {
        ProducerEntry entry = prepared.get(producerId);
        if (entry == null) {
            ProducerEntry committed = producers.get(producerId);
            entry = committed == null ? new ProducerEntry(producerId) : committed.copy();
            prepared.put(producerId, entry);
            preparedInOrder.add(entry);
            newProducers += committed == null ? 1 : 0;
        }
        return entry;
    }

    /** The result of the original append. Valid after {@link #prepare} returns {@link AppendStatus#DUPLICATE}. */
    public AppendResult duplicate() {
        return new AppendResult(AppendStatus.DUPLICATE, duplicateFirstOffset, duplicateLastOffset,
                duplicateTimestampMs);
    }

    /** Applies the prepared changes after the write. {@code aborted} receives the aborted transactions. */
    public void commit(Consumer<AbortedTransaction> aborted) {
        assert prepared.size() == preparedInOrder.size() && newProducers <= prepared.size()
                : "the prepared producers were miscounted";
        for (int i = 0; i < preparedInOrder.size(); i++) {
            ProducerEntry entry = preparedInOrder.get(i);
            producers.put(entry.producerId, entry);
        }
        for (int i = 0; i < preparedTransactions.size(); i++) {
            Transaction transaction = preparedTransactions.get(i);
            if (transaction.lastOffset < 0) {
                ongoing.put(transaction.firstOffset, transaction);
            } else {
                end(transaction, aborted);
            }
        }
        rollback();
    }

    private void end(Transaction transaction, Consumer<AbortedTransaction> aborted) {
        ongoing.remove(transaction.firstOffset);
        unreplicated.put(transaction.firstOffset, transaction);
        if (transaction.aborted) {
            long stable = ongoing.isEmpty() ? transaction.lastOffset + 1 : ongoing.firstKey();
            aborted.accept(new AbortedTransaction(transaction.producerId, transaction.firstOffset,
                    transaction.lastOffset, stable));
        }
    }

    /** Drops the prepared changes after a failed write. */
    public void rollback() {
        if (!preparedInOrder.isEmpty()) {
            prepared.clear();
            preparedInOrder.clear();
            newProducers = 0;
            preparedTransactions.clear();
        }
    }

    /** Applies a batch that is already in the log. {@code aborted} receives the transaction that it aborts. */
    void replay(RecordBatch batch, Consumer<AbortedTransaction> aborted) {
        prepare(batch, batch.baseOffset(), AppendOrigin.REPLICATION);
        commit(aborted);
        restoredBelow = batch.nextOffset();
        if (unreplicated.size() > MAX_REPLAYED_TRANSACTIONS) {
            long markerOffset = unreplicated.pollFirstEntry().getValue().lastOffset;
            omittedMarkersBelow = Math.max(omittedMarkersBelow, markerOffset + 1);
        }
    }

    /** Removes a producer, unless it has an open transaction. */
    void remove(long producerId) {
        ProducerEntry entry = producers.get(producerId);
        if (entry != null && entry.transactionFirstOffset == ProducerEntry.NO_TRANSACTION) {
            producers.remove(producerId);
        }
    }

    /**
     * Replaces the state with a snapshot's entries. The snapshot is unusable if it contains open transactions whose
     * markers may since have been removed by compaction.
     *
     * @param offset the snapshot's offset
     * @param compactedBelow compaction may have removed batches below it
     * @return false if the snapshot is unusable, in which case the state is left empty
     */
    boolean load(List<ProducerEntry> entries, long offset, long compactedBelow) {
        clear();
        restoredBelow = offset;
        for (ProducerEntry entry : entries) {
            producers.put(entry.producerId, entry);
            omittedMarkersBelow = entry.coordinatorEpoch >= 0 ? offset : omittedMarkersBelow;
            if (entry.transactionFirstOffset != ProducerEntry.NO_TRANSACTION) {
                ongoing.put(entry.transactionFirstOffset,
                        new Transaction(entry.producerId, entry.transactionFirstOffset, -1, false));
            }
        }
        if (!ongoing.isEmpty() && offset < compactedBelow) {
            clear();
            return false;
        }
        return true;
    }

    /** Treats all open transactions as ended. A transaction opens again with its next batch. */
    void forgetOpenTransactions() {
        ongoing.clear();
        producers.values().forEach(entry -> entry.transactionFirstOffset = ProducerEntry.NO_TRANSACTION);
    }

    void clear() {
        rollback();
        producers.clear();
        ongoing.clear();
        unreplicated.clear();
        omittedMarkersBelow = 0;
        restoredBelow = 0;
    }

    /**
     * Removes producers that have no open transaction and have been idle for {@code expirationNanos}. Idle time is
     * measured from the first call to this method after the producer's last batch; see also {@link #restoreIdleTimes}.
     * Record timestamps are not used, because a producer that writes old timestamps would expire early and its retries
     * would be appended twice.
     */
    public void expire(long nowNanos, long expirationNanos) {
        List<ProducerEntry> expired = new ArrayList<>(0);
        producers.values().forEach(entry -> {
            if (entry.idleSinceNanos == ProducerEntry.ACTIVE) {
                entry.idleSinceNanos = nowNanos;
            } else if (entry.transactionFirstOffset == ProducerEntry.NO_TRANSACTION
                    && nowNanos - entry.idleSinceNanos >= expirationNanos) {
                expired.add(entry);
            }
        });
        expired.forEach(entry -> producers.remove(entry.producerId));
    }

    /**
     * Sets the idle times of the loaded producers, so that a restart does not postpone their expiration.
     *
     * @param lastActivityMs returns a wall clock time that is not before a producer's last write
     */
    public void restoreIdleTimes(long nowNanos, long nowMs, ToLongFunction<ProducerEntry> lastActivityMs) {
        producers.values().forEach(entry -> entry.idleSinceNanos =
                nowNanos - Nanos.ofMillis(Math.max(0, nowMs - lastActivityMs.applyAsLong(entry))));
    }

    /** Records that a follower has copied the batches below this offset after they were committed. */
    public void onBacklogCopied(long endOffset) {
        restoredBelow = Math.max(restoredBelow, endOffset);
    }

    /**
     * Removes the restored producers whose last timestamps are too old, as Kafka does. A replay or a follower's
     * catch-up restores every producer that it reads, including producers that expired days ago. Each restore is
     * examined only once.
     *
     * @param minCount no producer is removed if there are fewer, because a few may be active with old timestamps
     * @return false if the state is unchanged
     */
    public boolean expireRestored(long expiredBeforeMs, int minCount) {
        if (restoredBelow == 0) {
            return false;
        }
        List<ProducerEntry> expired = producers.values().stream()
                .filter(entry -> entry.lastOffset() < restoredBelow && entry.lastTimestampMs < expiredBeforeMs)
                .toList();
        restoredBelow = 0;
        if (expired.size() < minCount) {
            return false;
        }
        expired.forEach(entry -> remove(entry.producerId));
        return true;
    }

    /**
     * Removes the producers that have already expired in {@code current}, so that a long replay does not accumulate
     * every producer that ever wrote to the log.
     *
     * @param seenFromOffset {@code current} may never have seen the producers that last wrote below this offset
     * @param expiredBeforeMs producers whose last batch has this timestamp or a later timestamp are kept
     */
    public void removeExpiredIn(ProducerStateManager current, long seenFromOffset, long expiredBeforeMs) {
        producers.values().removeIf(entry -> !current.isKnown(entry.producerId)
                && entry.transactionFirstOffset == ProducerEntry.NO_TRANSACTION
                && Math.max(entry.lastOffset(), entry.epochBumpOffset) >= seenFromOffset
                && entry.lastTimestampMs < expiredBeforeMs);
    }

    /**
     * Completes the transactions whose markers are below the high watermark. These transactions no longer hold back the
     * last stable offset.
     */
    public void onHighWatermark(long highWatermark) {
        if (!unreplicated.isEmpty()) {
            unreplicated.values().removeIf(transaction -> transaction.lastOffset < highWatermark);
        }
    }

    /**
     * The first offset of the oldest transaction whose marker is unwritten or not yet below the high watermark, or
     * {@link Long#MAX_VALUE} if there is no such transaction.
     */
    public long firstUnstableOffset() {
        return unreplicated.isEmpty() ? firstOpenOffset() : Math.min(firstOpenOffset(), unreplicated.firstKey());
    }

    /**
     * Whether {@link #firstUnstableOffset} may overlook a transaction. A snapshot omits every transaction whose marker
     * has been written, even if the marker is still above the high watermark. A replay omits all but the most recent.
     */
    public boolean mayMissUncommittedMarker(long highWatermark) {
        return highWatermark < omittedMarkersBelow;
    }

    /** The first offset of the oldest open transaction, or {@link Long#MAX_VALUE} if none is open. */
    long firstOpenOffset() {
        return ongoing.isEmpty() ? Long.MAX_VALUE : ongoing.firstKey();
    }

    /** The timestamp of the last batch in the oldest open transaction, or {@link Long#MAX_VALUE} if none is open. */
    public long oldestTransactionMs() {
        ProducerEntry oldest = ongoing.isEmpty() ? null : producers.get(ongoing.firstEntry().getValue().producerId);
        return oldest == null ? Long.MAX_VALUE : oldest.lastTimestampMs;
    }

    /** The producers, by id. */
    public List<ProducerEntry> entries() {
        List<ProducerEntry> entries = new ArrayList<>(producers.values());
        entries.sort(Comparator.comparingLong(entry -> entry.producerId));
        return entries;
    }

    /** The state of a producer, or null if it is unknown. */
    public @Nullable ProducerEntry entry(long producerId) {
        return producers.get(producerId);
    }

    /** The number of known producers. */
    public int size() {
        return producers.size();
    }

    /** The number of known producers, including new producers whose batches are still queued. */
    public int sizeWithQueued() {
        return producers.size() + newProducers;
    }

    /** Maps the first offset of each open transaction to its producer id. */
    Map<Long, Long> ongoingTransactions() {
        Map<Long, Long> result = new TreeMap<>();
        ongoing.forEach((offset, transaction) -> result.put(offset, transaction.producerId));
        return result;
    }
}
