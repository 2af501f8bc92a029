package dev.seedlog.raft.message;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.raft.RecordsPayload;

/**
 * A Raft payload backed by a buffer slice, holding either received bytes or bytes to append.
 *
 * @param slice a view that is valid until the Raft I/O operation that carries it has been executed
 */
public record SlicePayload(BufferSlice slice) implements RecordsPayload {

    @Override
    public int sizeBytes() {
        return slice.lengthBytes();
    }
}
