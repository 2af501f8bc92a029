package dev.seedlog.tier.bucket;

/**
 * An entry of a manifest: the objects that have a range of offsets.
 *
 * @param endOffset the offset after the range. It is below that in the name if the rest is no longer part of the log
 * @param sizeBytes the size of the object with the batches
 * @param indexChecksum the checksum of the index, which has those of the batches
 * @param maxTimestampMs the largest timestamp of the batches, or -1
 * @param uploadedMs the time of the upload
 * @param origin the URL of the partition from which the segment was restored, or empty. Such objects are only read
 */
public record RemoteSegment(SegmentName name, long endOffset, long sizeBytes, int indexBytes, int indexChecksum,
        long maxTimestampMs, long uploadedMs, String origin) {
    public long baseOffset() {
        return name.baseOffset();
    }

    /** Whether the objects belong to another topic. */
    public boolean isRestored() {
        return !origin.isEmpty();
    }

    /** Whether its last records are no longer part of the log. */
    public boolean isCut() {
        return endOffset < name.endOffset();
    }

    /** The time from which its age counts. */
    public long retentionTimestampMs() {
        return maxTimestampMs >= 0 ? maxTimestampMs : uploadedMs;
    }

    /** This segment without the records from an offset on. */
    public RemoteSegment cutAt(long offset) {
        return offset >= endOffset ? this : new RemoteSegment(name, offset, sizeBytes, indexBytes, indexChecksum,
                maxTimestampMs, uploadedMs, origin);
    }

    /** This segment as a topic lists it that is restored from the partition at this URL. */
    public RemoteSegment restoredFrom(String url) {
        return isRestored() ? this : new RemoteSegment(name, endOffset, sizeBytes, indexBytes, indexChecksum,
                maxTimestampMs, uploadedMs, url);
    }
}
