package dev.seedlog.env.store;

import dev.seedlog.base.BufferSlice;
import org.jspecify.annotations.Nullable;

/**
 * An object that is sent in parts, one at a time (S3's multipart upload). It becomes visible atomically with its last
 * part. After a failure only {@link #abort} may be called. The bytes of a part must not change before its success.
 */
public interface ObjectUpload {
    /** Sends a part that is not the last one. It has at least {@link ObjectStore#minPartBytes()} bytes. */
    void append(BufferSlice part, StoreDone<@Nullable Void> done);

    /** Sends the last part, which is not empty, and creates the object. An only part needs a single request. */
    void complete(BufferSlice lastPart, StoreDone<@Nullable Void> done);

    /**
     * Discards the parts, if the store can be reached. A pending request still gets its result, and a pending
     * completion may still create the object.
     */
    void abort();
}
