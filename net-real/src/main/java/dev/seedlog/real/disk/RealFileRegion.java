package dev.seedlog.real.disk;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.real.base.NioViews;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.agrona.MutableDirectBuffer;

/**
 * A byte range of a real file. Any shard may send the region, so the reference count is atomic, and a lock guards
 * against concurrent truncation.
 */
public final class RealFileRegion implements FileRegion {

    /** The result of {@link #transferTo} if the file was truncated. */
    public static final long TRUNCATED = -1;

    private static final int TOUCHED_BYTES = 1024 * 1024;

    private static final AtomicIntegerFieldUpdater<RealFileRegion> REFERENCES =
            AtomicIntegerFieldUpdater.newUpdater(RealFileRegion.class, "references");
    /** The views of the current thread, which may not be the file's shard. */
    private static final ThreadLocal<NioViews> VIEWS = ThreadLocal.withInitial(NioViews::new);

    private final SharedFile file;
    private final long position;
    private final int sizeBytes;
    private final long generation;
    private volatile int references = 1;

    RealFileRegion(SharedFile file, long position, int sizeBytes) {
        this(file, position, sizeBytes, file.generation());
    }

    private RealFileRegion(SharedFile file, long position, int sizeBytes, long generation) {
        this.file = file;
        this.position = position;
        this.sizeBytes = sizeBytes;
        this.generation = generation;
        file.retain();
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public boolean valid() {
        return file.generation() == generation;
    }

    @Override
    public int read(int from, MutableDirectBuffer target, int offset, int length) {
        if (from < 0 || length < 0 || from > sizeBytes - length) {
            throw new IllegalArgumentException("bytes " + from + " to " + ((long) from + length)
                    + " are not within a region of " + sizeBytes);
        }
        return read(from, VIEWS.get().once(target, offset, length));
    }

    /**
     * Reads bytes from {@code from} on.
     *
     * @return their number; less than requested only if the region is not valid
     */
    public int read(int from, ByteBuffer view) {
        requireHeld();
        long stamp = file.fenceTruncation();
        try {
            return valid() ? file.read(view, position + from) : 0;
        } catch (DiskException e) {
            file.onRegionFailure();
            throw e;
        } finally {
            file.unfence(stamp);
        }
    }

    /**
     * Sends bytes.
     *
     * @return their number, which may be 0, or {@link #TRUNCATED}
     */
    public long transferTo(WritableByteChannel target, int from, int limitBytes) throws IOException {
        requireHeld();
        long stamp = file.fenceTruncation();
        FileInUse.begin(file.path());
        try {
            if (!valid()) {
                return TRUNCATED;
            }
            long sent = file.channel().transferTo(position + from, limitBytes, target);
            // Zero may also mean that another process has truncated the file.
            return sent > 0 || file.channel().size() >= position + from + limitBytes ? sent : TRUNCATED;
        } catch (IOException e) {
            if (DiskErrors.isOfDevice(e)) {
                file.onRegionFailure();
            }
            throw e;
        } finally {
            FileInUse.end();
            file.unfence(stamp);
        }
    }

    /** Loads the bytes into the page cache, until a truncation. */
    void touch(PageWarmer warmer) throws IOException {
        for (int from = 0; from < sizeBytes && valid();) {
            long read = warmer.warm(file.channel(), position + from, Math.min(TOUCHED_BYTES, sizeBytes - from));
            if (read <= 0) {
                return;
            }
            from += (int) read;
        }
    }

    boolean isOf(SharedFile other) {
        return file == other;
    }

    @Override
    public FileRegion slice(int from, int lengthBytes) {
        requireHeld();
        Objects.checkFromIndexSize(from, lengthBytes, sizeBytes);
        return new RealFileRegion(file, position + from, lengthBytes, generation);
    }

    @Override
    public void retain() {
        requireHeld();
        REFERENCES.incrementAndGet(this);
    }

    @Override
    public void release() {
        int left = REFERENCES.decrementAndGet(this);
        if (left < 0) {
            throw new IllegalStateException("a region of " + file.path() + " was released too often");
        }
        if (left == 0) {
            file.release();
        }
    }

    private void requireHeld() {
        if (references <= 0) {
            throw new IllegalStateException("a region of " + file.path() + " was used after its release");
        }
    }
}
