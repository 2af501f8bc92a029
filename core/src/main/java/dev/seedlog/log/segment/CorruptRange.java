package dev.seedlog.log.segment;

/**
 * A range of offsets that a log should contain but cannot read. The range is either a region of corrupt bytes in a
 * segment, or a hole: records that are missing from the files altogether.
 *
 * @param startOffset the offset after the last valid batch before the range
 * @param endOffset the base offset of the first valid batch after the range, or the log end offset
 * @param startPosition the position of the first corrupt byte in the segment file
 * @param endPosition the position after the last corrupt byte; equal to {@code startPosition} for a hole
 * @param problem a description of the problem for the operator
 */
public record CorruptRange(long startOffset, long endOffset, int startPosition, int endPosition, String problem) {

    /** Whether batches are missing, as opposed to bytes being wrong. */
    public boolean isHole() {
        return startPosition == endPosition;
    }

    /** The number of corrupt bytes. */
    public int sizeBytes() {
        return endPosition - startPosition;
    }

    /** Whether this range contains any offset in {@code [from, to)}. */
    public boolean overlaps(long from, long to) {
        return Math.max(from, startOffset) < Math.min(to, endOffset);
    }

    /** The problem, with the size and position of any corrupt bytes. */
    public String details() {
        return isHole() ? problem : sizeBytes() + " bytes at position " + startPosition + ": " + problem;
    }

    @Override
    public String toString() {
        return "offsets from " + startOffset + " to before " + endOffset + " (" + details() + ")";
    }
}
