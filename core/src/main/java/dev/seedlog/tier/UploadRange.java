package dev.seedlog.tier;

import dev.seedlog.log.LocalTier;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of one upload.
 *
 * @param expectedBytes an estimate of its size
 */
record UploadRange(long baseOffset, long endOffset, long expectedBytes) {
    /** Beyond so many segments, each new one has a share of all bytes. So a manifest grows only logarithmically. */
    static final int SMALL_SEGMENTS = 4_096;

    private static final long MAX_MERGED_BYTES = 1L << 30;
    /** An upload takes this part of the segments that wait, so that small ones do not fall behind. */
    private static final int BACKLOG_DIVISOR = 8;

    /**
     * The next upload: from the manifest's end, even within a segment, to the end of a closed segment. Null if there is
     * none yet.
     *
     * @param closed the segments from the manifest's end on that are below the last stable offset
     * @param endsWithBatch whether the log has the record before an offset; a compaction may have removed it
     */
    static @Nullable UploadRange next(RemoteSegments uploaded, List<LocalTier.Part> closed,
            LongPredicate endsWithBatch) {
        long minBytes = uploaded.all().size() < SMALL_SEGMENTS ? 0
                : Math.min(MAX_MERGED_BYTES, uploaded.sizeBytes() / SMALL_SEGMENTS);
        long sizeBytes = 0;
        for (int count = 1; count <= closed.size(); count++) {
            LocalTier.Part last = closed.get(count - 1);
            sizeBytes += last.sizeBytes();
            boolean isEnough = count >= closed.size() / BACKLOG_DIVISOR || sizeBytes >= MAX_MERGED_BYTES;
            if (isEnough && sizeBytes >= minBytes && endsWithBatch.test(last.endOffset())) {
                return new UploadRange(uploaded.endOffset(), last.endOffset(), sizeBytes);
            }
        }
        return null;
    }
}
