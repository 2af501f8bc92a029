package dev.seedlog.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds metadata images from the committed records of the metadata log. The records of a metadata transaction
 * (KIP-868) are published together when the transaction ends, and are never published if it is aborted.
 */
public final class ImageLoader {

    private final SupportedFeatures supported;
    private final RecordApplier applier;
    private MetadataDelta delta;
    private @Nullable MetadataImage beforeTransaction;
    private long nextOffset;
    private int lastEpoch;
    private long lastTimestampMs = -1;

    /** Starts at the beginning of the log. */
    public ImageLoader(SupportedFeatures supported) {
        this.supported = supported;
        this.applier = new RecordApplier(supported);
        this.delta = new MetadataDelta(MetadataImage.EMPTY, applier);
    }

    /**
     * Applies the records of a batch.
     *
     * @param baseOffset the offset of the first record
     * @param epoch the leader epoch of the batch
     * @param timestampMs the timestamp of the batch
     * @throws MetadataReplayException if a record contradicts the image
     * @throws UnsupportedFeatureException if a record finalizes a metadata version that this node does not support
     */
    public void records(long baseOffset, int epoch, long timestampMs, List<MetadataRecord> records) {
        if (baseOffset < nextOffset) {
            throw new MetadataReplayException(baseOffset, "batch", "the next offset is " + nextOffset);
        }
        long offset = baseOffset;
        for (MetadataRecord record : records) {
            record(record, offset);
            offset++;
        }
        nextOffset = offset;
        lastEpoch = epoch;
        lastTimestampMs = timestampMs;
    }

    /** Skips offsets without metadata, such as those of control records. */
    public void skipTo(long offset, int epoch) {
        nextOffset = Math.max(nextOffset, offset);
        lastEpoch = epoch;
    }

    private void record(MetadataRecord record, long offset) {
        switch (record.type()) {
            case BEGIN_TRANSACTION -> {
                require(beforeTransaction == null, record, offset, "the last transaction has not ended");
                beforeTransaction = delta.after();
            }
            case END_TRANSACTION -> {
                require(beforeTransaction != null, record, offset, "there is no transaction");
                beforeTransaction = null;
            }
            case ABORT_TRANSACTION -> {
                require(beforeTransaction != null, record, offset, "there is no transaction");
                delta = MetadataDelta.between(delta.before(), requireNonNull(beforeTransaction), applier);
                beforeTransaction = null;
            }
            default -> delta.apply(record, offset);
        }
    }

    private static void require(boolean holds, MetadataRecord record, long offset, String otherwise) {
        if (!holds) {
            throw new MetadataReplayException(offset, record.type().recordName(), otherwise);
        }
    }

    /**
     * Replaces the image by a snapshot. {@link #publish} then returns the difference from the last published image.
     *
     * @param endOffset the first offset that the snapshot does not contain
     * @param epoch the leader epoch of the last record in the snapshot's state
     * @param timestampMs the timestamp of that record
     * @throws MetadataReplayException if the records contradict each other
     * @throws UnsupportedFeatureException if they finalize a metadata version that this node does not support
     */
    public void snapshot(long endOffset, int epoch, long timestampMs, Iterable<MetadataRecord> records) {
        MetadataImage image = ImageSnapshot.read(records, applier, endOffset - 1);
        delta = MetadataDelta.between(delta.before(), image, applier);
        beforeTransaction = null;
        nextOffset = endOffset;
        lastEpoch = epoch;
        lastTimestampMs = timestampMs;
    }

    /**
     * Publishes the changes since the last call.
     *
     * @return null within a transaction
     * @throws UnsupportedFeatureException with all finalized features that this node does not support
     */
    public @Nullable MetadataDelta publish() {
        if (beforeTransaction != null) {
            return null;
        }
        delta.after().features().checkSupported(supported);
        MetadataDelta published = delta;
        delta = new MetadataDelta(published.after(), applier);
        return published;
    }

    /** The last published image. */
    public MetadataImage published() {
        return delta.before();
    }

    /** The image with all applied records, including those of an open transaction. */
    public MetadataImage latest() {
        return delta.after();
    }

    /** Whether a transaction is open. */
    public boolean inTransaction() {
        return beforeTransaction != null;
    }

    /** The offset after the last applied record. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The leader epoch of the last applied record. */
    public int lastEpoch() {
        return lastEpoch;
    }

    /** The timestamp of the last applied batch, or -1. */
    public long lastTimestampMs() {
        return lastTimestampMs;
    }
}
