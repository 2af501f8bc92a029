package dev.seedlog.env.store;

import dev.seedlog.base.BufferSlice;
import org.jspecify.annotations.Nullable;

/**
 * A multipart upload, which sends an object one part at a time. The object becomes visible atomically when the last
 * part is uploaded. After a failure, only {@link #abort} may be called. The bytes of a part must not change until that
 * part has been uploaded successfully.
 */
public interface ObjectUpload {
    /** Sends a part that is not the last one. It has at least {@link ObjectStore#minPartBytes()} bytes. */
    void append(BufferSlice part, StoreDone<@Nullable Void> done);

    /** Sends the last part, which is not empty, and creates the object. An only part needs a single request. */
    void complete(BufferSlice lastPart, StoreDone<@Nullable Void> done);

    /**
     * Discards the parts, if the object store can be reached. A pending request still gets its result, and a pending
     * completion may still create the object.
     */
    void abort();
}
