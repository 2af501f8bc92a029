package dev.seedlog.server.connection;

import dev.seedlog.base.FileRegion;
import org.agrona.MutableDirectBuffer;

/** A region that counts its references. It starts with one. */
public final class CountedRegion implements FileRegion {

    private final byte[] bytes;
    int references = 1;

    /** A region of these bytes. */
    public CountedRegion(byte... bytes) {
        this.bytes = bytes;
    }

    /** The number of references. */
    public int references() {
        return references;
    }

    @Override
    public int sizeBytes() {
        return bytes.length;
    }

    @Override
    public boolean valid() {
        return true;
    }

    @Override
    public int read(int from, MutableDirectBuffer target, int offset, int length) {
        target.putBytes(offset, bytes, from, length);
        return length;
    }

    @Override
    public FileRegion slice(int from, int lengthBytes) {
        throw new AssertionError("a connection sends whole regions");
    }

    @Override
    public void retain() {
        references++;
    }

    @Override
    public void release() {
        references--;
    }
}
