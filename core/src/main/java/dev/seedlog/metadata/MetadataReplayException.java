package dev.seedlog.metadata;

import org.jspecify.annotations.Nullable;

/**
 * A record of the metadata log is malformed or contradicts the image. The node must stop, because its metadata would
 * differ from the cluster's.
 */
public final class MetadataReplayException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final long offset;

    /** An error in the record at {@code offset}. */
    public MetadataReplayException(long offset, String record, String what) {
        this(offset, record, what, null);
    }

    /** An error in the record at {@code offset} with a cause. */
    public MetadataReplayException(long offset, String record, String what, @Nullable Throwable cause) {
        super("metadata record " + record + " at offset " + offset + ": " + what, cause);
        this.offset = offset;
    }

    /** The offset of the record. */
    public long offset() {
        return offset;
    }
}
