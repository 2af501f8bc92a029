package dev.seedlog.tier.bucket;

/**
 * A manifest entry that describes one segment in the object store.
 *
 * @param endOffset the exclusive end offset. It is lower than the end offset in {@code name} if the segment's last
 *     records are no longer part of the log
 * @param sizeBytes the size of the object that holds the record batches
 * @param indexChecksum the checksum of the segment index, which in turn contains the chunk checksums
 * @param maxTimestampMs the largest batch timestamp, or -1
 * @param uploadedMs the upload time; 0 for a {@linkplain SegmentName#isGap gap segment}
 * @param origin the URL of the partition from which the segment was restored, or empty. Restored segments are read-only
 */
public record RemoteSegment(SegmentName name, long endOffset, long sizeBytes, int indexBytes, int indexChecksum,
        long maxTimestampMs, long uploadedMs, String origin) {
    public long baseOffset() {
        return name.baseOffset();
    }

    /** Returns whether the segment was restored from another topic, which still owns the objects. */
    public boolean isRestored() {
        return !origin.isEmpty();
    }

    /** Returns whether the segment was truncated, so that its last records are no longer part of the log. */
    public boolean isCut() {
        return endOffset < name.endOffset();
    }

    /** Returns the timestamp used for time-based retention. */
    public long retentionTimestampMs() {
        return maxTimestampMs >= 0 ? maxTimestampMs : uploadedMs;
    }

    /** Returns this segment without the records at or above the offset. */
    public RemoteSegment cutAt(long offset) {
        return offset >= endOffset ? this : new RemoteSegment(name, offset, sizeBytes, indexBytes, indexChecksum,
                maxTimestampMs, uploadedMs, origin);
    }

    /** Returns this segment's entry for a topic that is restored from the partition at the given URL. */
    public RemoteSegment restoredFrom(String url) {
        return isRestored() ? this : new RemoteSegment(name, endOffset, sizeBytes, indexBytes, indexChecksum,
                maxTimestampMs, uploadedMs, url);
    }
}
