package dev.seedlog.base;

import org.agrona.MutableDirectBuffer;

/**
 * Presents in-memory record batches as a file region, so that a message can reference them without copying.
 *
 * @param bytes the record batches, which must never be modified
 */
public record MemoryRegion(BufferSlice bytes) implements FileRegion {
    @Override
    public int sizeBytes() {
        return bytes.lengthBytes();
    }

    @Override
    public boolean valid() {
        return true;
    }

    @Override
    public int read(int from, MutableDirectBuffer target, int offset, int length) {
        target.putBytes(offset, bytes.buffer(), bytes.offset() + from, length);
        return length;
    }

    @Override
    public FileRegion slice(int from, int lengthBytes) {
        return new MemoryRegion(bytes.slice(from, lengthBytes));
    }

    @Override
    public void retain() {
        // The garbage collector counts the references.
    }

    @Override
    public void release() {
        // See retain.
    }
}
