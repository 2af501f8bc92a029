package dev.seedlog.metadata;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a metadata record is malformed or inconsistent with the current metadata image. The node must stop,
 * because its metadata would otherwise diverge from the rest of the cluster.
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
