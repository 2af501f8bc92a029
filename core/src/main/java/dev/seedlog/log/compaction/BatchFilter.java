package dev.seedlog.log.compaction;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.Probes;
import dev.seedlog.log.TombstoneExpiration;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecMemory;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.record.TimestampType;
import java.util.BitSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decides what compaction retains from a batch: the unchanged batch, a rewritten batch with fewer records, only the
 * batch header, or nothing. Record offsets never change.
 *
 * <p>A record is retained unless a newer record has the same key. So that slow consumers see deletions, a tombstone is
 * retained until {@code delete.retention.ms} after the first compaction that processed it. This deadline is stored in
 * the batch as the delete horizon (KIP-534). A transaction marker also gets a delete horizon once no records of its
 * transaction remain.
 *
 * <p>The header of an emptied batch is retained in three cases:
 *
 * <ul>
 *   <li>It is one of a producer's most recent batches, whose sequence numbers are needed to detect duplicates.
 *   <li>It is the last batch in the compacted range, and so marks the range's end offset.
 *   <li>It is the first batch of a leader epoch, which replicas need to build their leader epoch caches.
 * </ul>
 */
final class BatchFilter {

    /** Returned by {@link #filter} when the batch needs another call to finish. */
    static final BufferSlice UNFINISHED = BufferSlice.of(new byte[1]);

    /**
     * A rewritten batch may grow to this size or to twice its original size, whichever is larger. A limit is needed
     * because the producer's compression may have been a hundred times more effective than ours.
     */
    private static final int MIN_ALLOWED_BYTES = 16 * 1024 * 1024;

    /** The processing phase of the current batch. */
    private enum Step {
        /** There is no current batch. */
        NONE,
        /** Determining which records to retain. */
        LOOKING,
        /** Copying the retained records into a new batch. */
        REWRITING
    }

    private final RecordReader reader;
    private final Codecs codecs;
    private final long sliceWork;
    private final KeyHash hash;
    private final OffsetMap keys;
    private final UnsafeBuffer header = new UnsafeBuffer(new byte[RecordBatch.HEADER_SIZE_BYTES]);
    private final MutableRecordBatch mutable = new MutableRecordBatch();
    private @Nullable BatchBuilder builder;
    @LateInit
    private ProducerStateManager producers;
    private Probes probes = Probes.NONE;
    private long mappedEndOffset;
    private long rangeEndOffset;
    private long nowMs;
    /** A delete horizon at or before this timestamp has expired. */
    private long expiryMs;
    private @Nullable TombstoneExpiration expiration;
    private TombstoneExpiration.Limits limits = new TombstoneExpiration.Limits(0, 0);
    private long deleteRetentionMs;
    private int previousLeaderEpoch;

    /** The indexes of the retained records within the batch. */
    private final BitSet kept = new BitSet();
    private boolean tombstoneKept;
    private Step step = Step.NONE;
    private boolean beginsEpoch;
    private boolean isInRecord;
    private long work;

    BatchFilter(Codecs codecs, KeyHash hash, OffsetMap keys, long sliceWork) {
        this.reader = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
        this.codecs = codecs;
        this.sliceWork = sliceWork;
        this.hash = hash;
        this.keys = keys;
    }

    /**
     * Prepares to filter the batches of a log.
     *
     * @param mappedEnd records from this offset on are not in the map, and are kept
     * @param range the range of the whole compaction
     */
    void begin(CompactableLog log, long mappedEnd, CleanableRange range) {
        builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT);
        step = Step.NONE;
        producers = log.producers();
        probes = log.context().probes();
        previousLeaderEpoch = RecordBatch.NO_LEADER_EPOCH;
        mappedEndOffset = mappedEnd;
        rangeEndOffset = range.endOffset();
        nowMs = log.context().clock().clusterMillis();
        expiryMs = log.context().clock().expiryMillis();
        expiration = log.expiration();
        limits = expiration.beginCompaction(range.firstDirtyOffset());
        deleteRetentionMs = log.config().compaction().deleteRetentionMs();
    }

    /** Releases the memory of rewritten batches, until the next {@link #begin}. */
    void release() {
        builder = null;
        expiration = null;
        codecs.abandonCompression();
        reader.release();
    }

    /** The memory for large batches, which the {@link KeyMapper} shares. */
    CodecMemory memory() {
        return codecs.memory();
    }

    /** Releases the memory of the last batch. */
    void releaseBatch() {
        builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT);
        reader.release();
    }

    /**
     * Performs a bounded amount of filtering work on the next batch. The result is valid until the next call.
     *
     * @param discarded whether the batch belongs to an aborted transaction, or is a marker without remaining records
     * @return the retained batch, null if nothing is retained, or {@link #UNFINISHED} if the call must be repeated with
     *     the same arguments
     * @throws dev.seedlog.record.BadBatchException if the records cannot be read, or grow too much
     */
    @Nullable BufferSlice filter(RecordBatch batch, boolean discarded) {
        long untilWork = work + sliceWork;
        if (step == Step.NONE) {
            beginBatch(batch, discarded);
        }
        if (step == Step.LOOKING && !look(batch, untilWork)) {
            return UNFINISHED;
        }
        if (step != Step.REWRITING) {
            step = Step.NONE;
            if (kept.isEmpty()) {
                return withoutRecords(batch);
            }
            boolean newHorizon = (tombstoneKept || (discarded && batch.isControl())) && !batch.hasDeleteHorizon();
            if (kept.cardinality() == batch.recordCount() && !newHorizon) {
                return new BufferSlice(batch.buffer(), batch.bufferOffset(), batch.sizeBytes());
            }
            beginRewrite(batch, newHorizon);
        }
        return rewrite(batch, untilWork);
    }

    /** The total work performed so far, across all batches. */
    long work() {
        return work;
    }

    private void beginBatch(RecordBatch batch, boolean discarded) {
        beginsEpoch = batch.partitionLeaderEpoch() != previousLeaderEpoch;
        previousLeaderEpoch = batch.partitionLeaderEpoch();
        boolean drops = discarded
                && (!batch.isControl() || isExpired(batch));
        if (isExpired(batch)) {
            requireNonNull(expiration).onExpired(batch.nextOffset());
            if (batch.isControl()) {
                probes.hit("log.cleaner.marker-expired");
            } else {
                probes.hit("log.cleaner.tombstone-expired");
            }
        }
        kept.clear();
        tombstoneKept = false;
        if (!drops) {
            reader.wrap(batch);
            step = Step.LOOKING;
        }
    }

    private @Nullable BufferSlice withoutRecords(RecordBatch batch) {
        if (carriesProducerState(batch) || batch.nextOffset() == rangeEndOffset) {
            return headerOf(batch);
        }
        return beginsEpoch ? headerWithoutProducerOf(batch) : null;
    }

    /** Selects the records to retain, up to the work limit. Returns true once the entire batch has been read. */
    private boolean look(RecordBatch batch, long untilWork) {
        long workBefore = work - KeyHash.work(reader);
        while (reader.hasNext() && work < untilWork) {
            if (hash.hashPiece(reader) && shouldRetainRecord(batch)) {
                kept.set(reader.index());
                tombstoneKept |= !reader.hasValue();
            }
            work = workBefore + KeyHash.work(reader);
        }
        return !reader.hasNext();
    }

    private boolean shouldRetainRecord(RecordBatch batch) {
        if (batch.isControl() || reader.offset() >= mappedEndOffset) {
            return true;
        }
        if (!reader.hasKey()) {
            // A keyless record predates enabling compaction on the topic. Nothing else could ever remove it.
            return false;
        }
        long newest = keys.offsetOf(hash);
        boolean expired = !reader.hasValue() && isExpired(batch);
        return reader.offset() >= newest && !expired;
    }

    private boolean isExpired(RecordBatch batch) {
        long limit = batch.isControl() ? limits.markersBelow() : limits.tombstonesBelow();
        return batch.nextOffset() <= limit && batch.hasDeleteHorizon() && batch.baseTimestamp() <= expiryMs;
    }

    private boolean carriesProducerState(RecordBatch batch) {
        ProducerEntry entry = batch.hasProducerId() ? producers.entry(batch.producerId()) : null;
        if (entry == null) {
            return false;
        }
        if (entry.lastOffset() < 0) {
            return batch.isControl() && batch.producerEpoch() == entry.epoch();
        }
        if (batch.lastOffset() == entry.lastOffset()) {
            return true;
        }
        return !batch.isTransactional() && entry.remembers(batch.lastOffset());
    }

    private BufferSlice headerOf(RecordBatch batch) {
        header.putBytes(0, batch.buffer(), batch.bufferOffset(), RecordBatch.HEADER_SIZE_BYTES);
        mutable.wrap(header, 0).removeRecords();
        return new BufferSlice(header, 0, RecordBatch.HEADER_SIZE_BYTES);
    }

    /**
     * Returns the header without its producer fields. The header is retained forever, so it must not resurrect an
     * expired producer or reopen a transaction whose marker has been removed.
     */
    private BufferSlice headerWithoutProducerOf(RecordBatch batch) {
        BufferSlice empty = headerOf(batch);
        mutable.removeProducer();
        return empty;
    }

    private void beginRewrite(RecordBatch batch, boolean newHorizon) {
        long allowedBytes = Math.max(MIN_ALLOWED_BYTES, 2L * batch.sizeBytes());
        requireBuilder().begin(batch.baseOffset(), Compression.forId(batch.compressionId()))
                .maxSize((int) Math.min(allowedBytes, Integer.MAX_VALUE))
                .leaderEpoch(batch.partitionLeaderEpoch())
                .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                .transactional(batch.isTransactional())
                .control(batch.isControl());
        if (newHorizon) {
            // Tombstones stay for delete.retention.ms (log.cleaner.delete.retention.ms).
            long horizon = nowMs + deleteRetentionMs;
            requireBuilder().deleteHorizon(horizon < nowMs ? Long.MAX_VALUE : horizon);
        } else if (batch.hasDeleteHorizon()) {
            requireBuilder().deleteHorizon(batch.baseTimestamp());
        }
        if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
            requireBuilder().appendTime(batch.maxTimestamp());
        }
        reader.wrap(batch);
        step = Step.REWRITING;
        isInRecord = false;
    }

    private BufferSlice rewrite(RecordBatch batch, long untilWork) {
        long workBefore = work - reader.work() - requireBuilder().work();
        while (isInRecord || reader.nextToCopy()) {
            boolean stays = kept.get(reader.index());
            if (stays && !isInRecord) {
                requireBuilder().beginCopy(reader.offsetDelta(), reader);
            }
            isInRecord = !(stays ? requireBuilder().copyPiece(reader) : reader.copyPiece(null));
            work = workBefore + reader.work() + requireBuilder().work();
            if (work >= untilWork && (isInRecord || reader.hasNext())) {
                return UNFINISHED;
            }
        }
        step = Step.NONE;
        return requireBuilder().build(batch.lastOffsetDelta());
    }

    /** The batch builder. Call only while a compaction is in progress. */
    private BatchBuilder requireBuilder() {
        return requireNonNull(builder);
    }
}
