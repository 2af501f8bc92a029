package dev.seedlog.log;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.segment.Segment;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a part of a loaded log, segment by segment. Each slice is prefetched, so the shard does not wait for the
 * disk. Records that are appended, truncated or compacted meanwhile may be left out.
 */
final class ScrubJob {

    /** The result of {@link #advance} while a prefetch runs. */
    static final int WAITING = -1;

    private final LogState log;
    private final long endOffset;
    private final Runnable onPrefetched;
    private long nextOffset;
    private long leftBytes;
    private @Nullable SegmentVerification verification;
    private long truncations;
    private boolean truncationDeferred;
    private boolean prefetching;
    private boolean prefetched;

    /** Prepares to verify about {@code sizeBytes}, from the batch with {@code offset} on. */
    ScrubJob(LogState log, long offset, long sizeBytes, Runnable onPrefetched) {
        this.log = log;
        this.nextOffset = offset;
        this.endOffset = log.logEndOffset;
        this.leftBytes = sizeBytes;
        this.onPrefetched = onPrefetched;
    }

    /** Whether the part is verified, or the log cannot be read any more. */
    boolean isDone() {
        boolean searches = verification != null && verification.isSearching();
        return log.closed || !log.context.health().isOnline() || nextOffset > endOffset || leftBytes <= 0 && !searches;
    }

    /** Verifies a slice and returns its size, or returns {@link #WAITING}. */
    int advance() {
        if (prefetching) {
            return WAITING;
        }
        try {
            if (verification == null || !isSegmentUnchanged()) {
                begin();
            }
            return prefetched ? verifySlice() : prefetch();
        } catch (DiskException e) {
            log.context.health().fail("verifying " + log.directory, e);
            return 0;
        }
    }

    private boolean isSegmentUnchanged() {
        return truncations == log.truncations && truncationDeferred == log.truncationDeferred
                && log.segments.all().contains(requireVerification().segment());
    }

    private void begin() {
        Segment segment = log.segments.get(Math.max(0, log.segments.floor(nextOffset)));
        verification = SegmentVerification.from(log, segment, nextOffset);
        truncations = log.truncations;
        truncationDeferred = log.truncationDeferred;
        prefetched = false;
    }

    private int prefetch() {
        Segment segment = requireVerification().segment();
        int position = requireVerification().position();
        prefetched = true;
        if (position >= segment.sizeBytes()) {
            return 0;
        }
        prefetching = true;
        // The last batch of a slice reaches beyond its end.
        FileRegion region = segment.region(position,
                Math.min(2 * SegmentVerification.SLICE_BYTES, segment.sizeBytes() - position));
        try {
            segment.file().prefetch(region, failure -> {
                // If the prefetch has failed, the read will fail, too, and report the error.
                prefetching = false;
                onPrefetched.run();
            });
        } finally {
            region.release();
        }
        return WAITING;
    }

    private int verifySlice() {
        int from = requireVerification().position();
        boolean complete = requireVerification().advance();
        while (requireVerification().isSearching()
                && requireVerification().position() - from < SegmentVerification.SLICE_BYTES) {
            // The rest of the slice is in memory, and damage should be known as early as possible.
            complete = requireVerification().advance();
        }
        if (!log.damage.isEmpty() && log.compaction != null) {
            log.compaction.abandon();
        }
        int sizeBytes = requireVerification().position() - from;
        // A verification that starts again at the segment's beginning must still reach the suspected bytes.
        leftBytes -= sizeBytes;
        prefetched = false;
        if (complete) {
            int number = log.segments.floor(requireVerification().segment().baseOffset());
            nextOffset = log.segments.endOffset(number, Long.MAX_VALUE);
            verification = null;
        }
        return Math.max(0, sizeBytes);
    }

    /** The verification, while a segment is being verified. */
    private SegmentVerification requireVerification() {
        return requireNonNull(verification);
    }
}
