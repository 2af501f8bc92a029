package dev.seedlog.log;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.RepairEvent;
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
final class IndexRebuild implements ProducerReplay.Observer {

    private static final Logger LOGGER = LoggerFactory.getLogger(IndexRebuild.class);

    private final LogStorage storage;
    private final LogState log;
    private final Segment segment;
    private final Runnable onFlushed;
    private final List<Segment> segmentsUpToIt;
    private final long truncations;
    private final SegmentIndexes indexes;
    private @Nullable ProducerReplay replay;
    private boolean sealed;
    private int flushing;
    private int replayedBytes;

    /** Starts a rebuild. {@code onFlushed} is called when {@link #advance} can continue after it had to wait. */
    IndexRebuild(LogStorage storage, Segment segment, Runnable onFlushed) {
        this.storage = storage;
        this.log = storage.state;
        this.segment = segment;
        this.onFlushed = onFlushed;
        this.segmentsUpToIt = List.copyOf(log.segments.all().subList(0, log.segments.floor(segment.baseOffset()) + 1));
        this.truncations = log.truncations;
        this.indexes = segment.newTemporaryIndexes(log.config);
        log.indexRebuild = this;
    }

    /** Whether a rebuild may start: all batches must be readable, and no other operation may be rewriting the files. */
    static boolean mayStart(LogStorage storage) {
        return storage.state.indexRebuild == null && storage.state.repair == null && isUndisturbed(storage);
    }

    private static boolean isUndisturbed(LogStorage storage) {
        return storage.state.corruption.isEmpty() && storage.state.compaction == null && storage.isAppendable();
    }

    /** Whether the rebuild has completed or been aborted. */
    boolean hasEnded() {
        return log.indexRebuild != this;
    }

    /** Performs the next step. Returns the number of bytes read, or {@link ScrubJob#WAITING}. */
    int advance() {
        if (flushing > 0) {
            return ScrubJob.WAITING;
        }
        replayedBytes = 0;
        List<Segment> all = log.segments.all();
        if (!isUndisturbed(storage) || truncations != log.truncations
                || !all.subList(0, Math.min(all.size(), segmentsUpToIt.size())).equals(segmentsUpToIt)) {
            giveUp();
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
                        log.segments.endOffset(segmentsUpToIt.size() - 1, Long.MAX_VALUE)).observedBy(this);
            }
            if (!replay.advance()) {
                return;
            }
        } catch (CorruptFileException e) {
            log.corruption.suspect(e);
            giveUp();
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
            indexes.add(batch, position, log.config.indexIntervalBytes());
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
        for (DiskFile file : indexes.files()) {
            flushing++;
            file.flush((generation, end, failure) -> {
                if (failure != null && !log.closed) {
                    log.context.health().fail("flushing " + log.directory, failure);
                }
                if (--flushing == 0) {
                    onFlushed.run();
                }
            });
        }
    }

    private void complete() {
        log.indexRebuild = null;
        segment.use(indexes);
        indexes.replaceOld();
        log.context.probes().report(LOGGER, new RepairEvent.RebuiltIndexes(log.partition, segment.toString()));
        log.context.probes().hit("log.scrub.indexes-rebuilt");
        requireNonNull(replay).missing().forEach(storage.flushes::keep);
        storage.flushes.onDirectoryChanged();
        storage.flushes.inventory().onChanged();
        storage.flushes.request();
        log.corruption.onIndexesRebuilt();
    }

    private void giveUp() {
        log.indexRebuild = null;
        indexes.delete();
    }

    /** Stops the rebuild when the log is closed. Unfinished files are deleted at the next startup. */
    void stop() {
        log.indexRebuild = null;
        indexes.close();
    }
}
