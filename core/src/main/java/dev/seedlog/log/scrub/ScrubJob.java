package dev.seedlog.log.scrub;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.LogState;
import dev.seedlog.log.LogStorage;
import dev.seedlog.log.SegmentRewrites;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.log.segment.Segment;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks part of an open log for corruption on behalf of the background log scrubber, one segment at a time. Data is
 * prefetched in slices so that the event loop does not block on the disk. After verifying all batches in a segment, the
 * job checks the segment's indexes and producer snapshot, and rebuilds them if necessary. Records that are appended,
 * truncated or compacted while the job runs may be skipped.
 */
final class ScrubJob {

    /** The result of {@link #advance} while a prefetch runs. */
    static final int WAITING = -1;

    private static final Logger LOGGER = LoggerFactory.getLogger(ScrubJob.class);

    private final LogStorage storage;
    private final LogState log;
    private final long maxBaseOffset;
    private final Runnable onPrefetched;
    private long nextOffset;
    private long leftBytes;
    private @Nullable SegmentVerification verification;
    /** The segment whose batches have been verified and whose indexes and producer snapshot are checked next. */
    private @Nullable Segment verified;
    private @Nullable IndexRebuild rebuild;
    private @Nullable SegmentRestore restore;
    /** Whether this job is part of a periodic scrubber pass. */
    private boolean isOfPass;
    /** Whether the log's metadata files still need to be verified. */
    private boolean checksSmallFiles;
    private long truncations;
    private long insertedSegments;
    private boolean wasFileTruncationPending;
    private int prefetching;
    private boolean prefetched;

    private ScrubJob(LogStorage storage, long offset, long sizeBytes, long maxBaseOffset, Runnable onPrefetched) {
        this.storage = storage;
        this.log = storage.state;
        this.nextOffset = offset;
        this.maxBaseOffset = Math.min(maxBaseOffset, log.offsets.end());
        this.leftBytes = sizeBytes;
        this.onPrefetched = onPrefetched;
    }

    /** Prepares to verify suspect data. */
    static ScrubJob ofSuspicion(LogStorage storage, CorruptRanges.Suspicion suspicion, Runnable onPrefetched) {
        // The verification starts at an index entry before the offset.
        return new ScrubJob(storage, suspicion.offset(), suspicion.sizeBytes() + SegmentVerification.SLICE_BYTES,
                suspicion.maxBaseOffset(), onPrefetched);
    }

    /** Prepares to verify all files of a log. */
    static ScrubJob ofAll(LogStorage storage, Runnable onPrefetched) {
        ScrubJob job = new ScrubJob(storage, storage.state.segments.first().baseOffset(), Long.MAX_VALUE,
                Long.MAX_VALUE, onPrefetched);
        job.isOfPass = true;
        job.checksSmallFiles = true;
        return job;
    }

    /** Whether the range has been verified or the log is no longer readable. */
    boolean isDone() {
        boolean isSearching = verification != null && verification.isSearching();
        boolean isRebuilding = rebuild != null && !rebuild.hasEnded();
        boolean isBusy = isSearching || verified != null || isRebuilding;
        boolean isFinished = !isBusy && (nextOffset > maxBaseOffset || leftBytes <= 0);
        return !log.isUsable() || isFinished;
    }

    /** Verifies a slice and returns its size, or returns {@link #WAITING}. */
    int advance() {
        if (prefetching > 0) {
            return WAITING;
        }
        try {
            if (checksSmallFiles) {
                checksSmallFiles = false;
                SmallFileScrub.run(storage);
                return 0;
            }
            if (rebuild != null && !rebuild.hasEnded()) {
                return rebuild.advance();
            }
            if (verified != null) {
                return verifyIndexes(verified);
            }
            if (verification == null || !isUnchanged(verification.segment())) {
                close();
                begin();
            }
            if (restore != null) {
                restore = restore.advance() ? null : restore;
                return SegmentVerification.SLICE_BYTES;
            }
            return prefetched ? verifySlice() : prefetch();
        } catch (DiskException e) {
            log.context.health().fail("verifying " + log.directory(), e);
            return 0;
        }
    }

    private boolean isUnchanged(Segment segment) {
        return truncations == log.offsets.truncations()
                && wasFileTruncationPending == log.offsets.isFileTruncationPending()
                && insertedSegments == log.segments.insertions() && log.segments.all().contains(segment);
    }

    private void begin() {
        Segment segment = log.segments.get(Math.max(0, log.segments.floor(nextOffset)));
        verification = SegmentVerification.from(log, segment, nextOffset);
        truncations = log.offsets.truncations();
        insertedSegments = log.segments.insertions();
        wasFileTruncationPending = log.offsets.isFileTruncationPending();
        prefetched = false;
        if (isOfPass && storage.isAppendable() && SegmentRestore.isNeeded(log, segment)) {
            restore = new SegmentRestore(storage, segment);
        }
    }

    /** Releases the files of a job that is dropped. */
    void close() {
        if (restore != null) {
            restore.close();
            restore = null;
        }
    }

    private int prefetch() {
        Segment segment = requireVerification().segment();
        int position = requireVerification().position();
        prefetched = true;
        // The last batch may extend beyond the end of the slice.
        prefetch(segment.file(), position,
                Math.min(2 * SegmentVerification.SLICE_BYTES, segment.sizeBytes() - position));
        return prefetching > 0 ? WAITING : 0;
    }

    private void prefetch(DiskFile file, int position, int lengthBytes) {
        int availableBytes = lengthBytes <= 0 ? 0 : (int) Math.min(lengthBytes, file.size() - position);
        if (availableBytes <= 0) {
            return;
        }
        prefetching++;
        FileRegion region = file.region(position, availableBytes);
        try {
            file.prefetch(region, failure -> {
                // If the prefetch has failed, the read will fail, too, and report the error.
                if (--prefetching == 0) {
                    onPrefetched.run();
                }
            });
        } finally {
            region.release();
        }
    }

    private int verifyIndexes(Segment segment) {
        if (!isUnchanged(segment) || !IndexRebuild.mayStart(storage)) {
            verified = null;
            return 0;
        }
        if (!prefetched) {
            prefetched = true;
            segment.indexes().files().forEach(file -> prefetch(file, 0, Integer.MAX_VALUE));
            return prefetching > 0 ? WAITING : 0;
        }
        verified = null;
        boolean isIntact = segment.indexes().isIntact() && hasSnapshot(segment);
        if (!isIntact) {
            if (segment.indexes().isChecked()) {
                log.context.probes().report(LOGGER,
                        new RepairEvent.FoundCorruptIndex(log.partition, segment.toString()));
            }
            rebuild = new IndexRebuild(storage, segment, onPrefetched);
        }
        return segment.indexes().sizeBytes();
    }

    /** Whether the producer snapshot at the start of a segment is valid, or cannot be rebuilt from earlier batches. */
    private boolean hasSnapshot(Segment segment) {
        return segment == log.segments.first() || storage.flushes.isSnapshotPending(segment.baseOffset())
                || log.snapshots.isValid(segment.baseOffset());
    }

    private int verifySlice() {
        int from = requireVerification().position();
        boolean complete = requireVerification().advance();
        while (requireVerification().isSearching()
                && requireVerification().position() - from < SegmentVerification.SLICE_BYTES) {
            // Keep going: the rest of the slice is already cached, and corruption should be reported as early as
            // possible.
            complete = requireVerification().advance();
        }
        if (!log.corruption.isEmpty()) {
            log.rewrites.forEach(SegmentRewrites.Rewrite::onCorruptionFound);
        }
        int sizeBytes = requireVerification().position() - from;
        // A verification that starts again at the segment's beginning must still reach the suspected bytes.
        leftBytes -= sizeBytes;
        prefetched = false;
        if (complete) {
            Segment segment = requireVerification().segment();
            nextOffset = log.segments.endOffset(log.segments.floor(segment.baseOffset()), Long.MAX_VALUE);
            verified = requireVerification().isFromStart() ? segment : null;
            if (verified != null && segment.corruption().clearance().onVerified()) {
                storage.onReadable();
            }
            verification = null;
        }
        return Math.max(0, sizeBytes);
    }

    /** The verification, while a segment is being verified. */
    private SegmentVerification requireVerification() {
        return requireNonNull(verification);
    }
}
