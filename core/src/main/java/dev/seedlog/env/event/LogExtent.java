package dev.seedlog.env.event;

/**
 * The offsets of a log at the time of an event.
 *
 * @param startOffset the first offset that may be read
 * @param endOffset the offset after the last record
 * @param highWatermark the offset after the last record that is known to be committed
 */
public record LogExtent(long startOffset, long endOffset, long highWatermark) {

    @Override
    public String toString() {
        return "from " + startOffset + " to " + endOffset + ", high watermark " + highWatermark;
    }
}
