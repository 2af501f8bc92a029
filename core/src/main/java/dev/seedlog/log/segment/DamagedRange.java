package dev.seedlog.log.segment;

/**
 * Records that a log should have and cannot read: damaged bytes in a segment, or a hole, which has no bytes.
 *
 * @param startOffset the end of the valid batches before it
 * @param endOffset the start of the valid batches after it, or the end of the log
 * @param startPosition the start of the damaged bytes in the segment's file
 * @param endPosition their end; equal to {@code startPosition} for a hole
 * @param problem what is wrong, for the operator
 */
public record DamagedRange(long startOffset, long endOffset, int startPosition, int endPosition, String problem) {

    /** Whether batches are missing, as opposed to bytes being wrong. */
    public boolean isHole() {
        return startPosition == endPosition;
    }

    /** The number of damaged bytes. */
    public int sizeBytes() {
        return endPosition - startPosition;
    }

    /** Whether it has an offset from {@code from} up to {@code to}, exclusive. */
    public boolean overlaps(long from, long to) {
        return Math.max(from, startOffset) < Math.min(to, endOffset);
    }

    @Override
    public String toString() {
        String bytes = isHole() ? "" : sizeBytes() + " bytes at position " + startPosition + ": ";
        return "offsets from " + startOffset + " to before " + endOffset + " (" + bytes + problem + ")";
    }
}
