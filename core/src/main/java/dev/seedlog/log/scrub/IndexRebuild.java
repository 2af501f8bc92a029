package dev.seedlog.log.scrub;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.LogState;
import dev.seedlog.log.LogStorage;
import dev.seedlog.log.PendingFlushes;
import dev.seedlog.log.SegmentRewrites;
import dev.seedlog.log.SegmentRewrites.Kind;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.producer.ProducerReplay;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentIndexes;
import dev.seedlog.record.RecordBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a segment's indexes and producer snapshot incrementally while the log stays online. The segment is replayed
 * into a separate producer state, and the new indexes are written next to the old indexes, which serve reads until the
 * rebuild completes. If the log's segments change in the meantime, the rebuild is aborted and is retried on the next
 * pass of the background log scrubber.
 */
final class IndexRebuild implements ProducerReplay.Observer, SegmentRewrites.Rewrite {

    private static final Logger LOGGER = LoggerFactory.getLogger(IndexRebuild.class);

    private final LogStorage storage;
    private final LogState log;
    private final Segment segment;
    private final PendingFlushes pendingFlushes;
    private final List<Segment> replayedSegments;
    private final long truncations;
    private final SegmentIndexes indexes;
    /** The replay that rebuilds the indexes; null before the first step. */
    private @Nullable ProducerReplay replay;
    /** Whether the new indexes are complete, and only wait for their flush. */
    private boolean sealed;
    /** The number of bytes that the current step has read. */
    private int replayedBytes;

    /** Starts a rebuild. {@code onFlushed} is called when {@link #advance} can continue after it had to wait. */
    IndexRebuild(LogStorage storage, Segment segment, Runnable onFlushed) {
        this.storage = storage;
        this.log = storage.state;
        this.segment = segment;
        this.pendingFlushes = new PendingFlushes(log, "flushing", onFlushed);
        this.replayedSegments =
                List.copyOf(log.segments.all().subList(0, log.segments.floor(segment.baseOffset()) + 1));
        this.truncations = log.offsets.truncations();
        this.indexes = segment.newTemporaryIndexes(log.config());
        log.rewrites.begin(Kind.INDEX_REBUILD, this);
    }

    /** Whether a rebuild may start: all batches must be readable, and no other operation may be rewriting the files. */
    static boolean mayStart(LogStorage storage) {
        return !storage.state.rewrites.isRunning(Kind.INDEX_REBUILD) && !storage.state.rewrites.isRunning(Kind.REPAIR)
                && isUndisturbed(storage);
    }

    private static boolean isUndisturbed(LogStorage storage) {
        return storage.state.corruption.isEmpty() && !storage.state.rewrites.isRunning(Kind.COMPACTION)
                && storage.isAppendable();
    }

    /** Whether the rebuild has completed or been aborted. */
    boolean hasEnded() {
        return log.rewrites.get(Kind.INDEX_REBUILD) != this;
    }

    /** Performs the next step. Returns the number of bytes read, or {@link ScrubJob#WAITING}. */
    int advance() {
        if (!pendingFlushes.isEmpty()) {
            return ScrubJob.WAITING;
        }
        replayedBytes = 0;
        List<Segment> all = log.segments.all();
        if (!isUndisturbed(storage) || truncations != log.offsets.truncations()
                || !all.subList(0, Math.min(all.size(), replayedSegments.size())).equals(replayedSegments)) {
            abort();
        } else if (sealed) {
            complete();
        } else {
            replaySlice();
        }
        return replayedBytes;
    }

    private void replaySlice() {
        try {
            if (replay == null) {
                replay = new ProducerReplay(log.context, log.segments, new ProducerStateManager(), log.snapshots,
                        segment.baseOffset(), log.offsets.compactedBelow(),
                        log.segments.endOffset(replayedSegments.size() - 1, Long.MAX_VALUE)).observedBy(this)
                        .omittingExpired(log.config().producerIdExpirationMs());
            }
            if (!replay.advance()) {
                return;
            }
        } catch (CorruptFileException e) {
            log.corruption.suspect(e);
            abort();
            return;
        }
        if (segment == log.segments.active()) {
            // No flush is needed: recovery does not trust the active segment's indexes until they are sealed and
            // flushed.
            complete();
        } else {
            seal();
        }
    }

    @Override
    public void onBatch(Segment replayed, RecordBatch batch, int position) {
        replayedBytes += batch.sizeBytes();
        if (replayed == segment) {
            indexes.add(batch, position, log.config().indexIntervalBytes());
        }
    }

    @Override
    public void onAborted(Segment replayed, AbortedTransaction aborted) {
        if (replayed == segment) {
            indexes.add(aborted);
        }
    }

    private void seal() {
        indexes.seal();
        sealed = true;
        indexes.files().forEach(pendingFlushes::flush);
    }

    private void complete() {
        assert pendingFlushes.isEmpty() && !hasEnded() : "only durable indexes may replace the old indexes";
        log.rewrites.end(Kind.INDEX_REBUILD);
        storage.replaceIndexes(segment, indexes);
        log.context.probes().report(LOGGER, new RepairEvent.RebuiltIndexes(log.partition, segment.toString()));
        log.context.probes().hit("log.scrub.indexes-rebuilt");
        requireNonNull(replay).missing().forEach(storage.flushes::keep);
        storage.flushes.onDirectoryChanged();
        storage.flushes.request();
        log.corruption.onIndexesRebuilt();
    }

    private void abort() {
        log.rewrites.end(Kind.INDEX_REBUILD);
        indexes.delete();
    }

    /** Stops the rebuild when the log is closed. Unfinished files are deleted at the next startup. */
    @Override
    public void stop() {
        log.rewrites.end(Kind.INDEX_REBUILD);
        indexes.close();
    }
}
