package dev.seedlog.real.disk;

import dev.seedlog.env.DiskException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file channel shared between threads. The channel stays open until the file has been closed, all its regions have
 * been released, and all its flushes and prefetches have completed.
 */
final class SharedFile implements OpenFiles.Entry {

    private static final Logger LOG = LoggerFactory.getLogger(SharedFile.class);

    private final String path;
    private final FileChannel channel;
    private final OpenFiles openFiles;
    private final AtomicInteger references = new AtomicInteger(1);
    /** Regions are sent with the read lock, so that a truncation cannot change bytes during a transfer. */
    private final StampedLock truncations = new StampedLock();
    private final AtomicBoolean regionFailed = new AtomicBoolean();
    private volatile long generation;
    /** The first failed flush, after which no other can be trusted. */
    private volatile @Nullable DiskException flushFailure;

    SharedFile(String path, FileChannel channel, OpenFiles openFiles) {
        this.path = path;
        this.channel = channel;
        this.openFiles = openFiles;
        openFiles.add(this);
    }

    String path() {
        return path;
    }

    FileChannel channel() {
        return channel;
    }

    /** The number of truncations. */
    long generation() {
        return generation;
    }

    /** Reads from {@code position} on, until the view is full or the file ends. */
    int read(ByteBuffer view, long position) {
        int total = 0;
        FileInUse.begin(path);
        try {
            while (view.hasRemaining()) {
                int read = channel.read(view, position + total);
                if (read <= 0) {
                    break;
                }
                total += read;
            }
            return total;
        } catch (IOException e) {
            throw DiskErrors.of(path, "reading at " + position, e);
        } finally {
            FileInUse.end();
        }
    }

    /** Truncates the file when no region is being sent. */
    void truncate(long sizeBytes) {
        long stamp = truncations.writeLock();
        FileInUse.begin(path);
        try {
            // The generation changes before the truncation, even if that fails: a reader with the old generation has
            // valid bytes.
            generation++;
            channel.truncate(sizeBytes);
        } catch (IOException e) {
            throw DiskErrors.of(path, "truncating to " + sizeBytes, e);
        } finally {
            FileInUse.end();
            truncations.unlockWrite(stamp);
        }
    }

    void onRegionFailure() {
        regionFailed.set(true);
    }

    boolean takeRegionFailure() {
        return regionFailed.get() && regionFailed.getAndSet(false);
    }

    long fenceTruncation() {
        return truncations.readLock();
    }

    void unfence(long stamp) {
        truncations.unlockRead(stamp);
    }

    /**
     * Flushes the file. After a failure, the system may have dropped the dirty pages, so a later flush would succeed
     * without effect.
     *
     * @return the first error
     */
    @Nullable DiskException flush(boolean withMetadata) {
        if (flushFailure == null) {
            try {
                channel.force(withMetadata);
            } catch (IOException e) {
                flushFailure = DiskErrors.ofFlush(path, e);
            }
        }
        return flushFailure;
    }

    int references() {
        return references.get();
    }

    void retain() {
        references.incrementAndGet();
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            closeNow();
        }
    }

    @Override
    public void closeNow() {
        openFiles.remove(this);
        FileInUse.begin(path);
        try {
            channel.close();
        } catch (IOException e) {
            LOG.warn("Failed to close {}", path, e);
        } finally {
            FileInUse.end();
        }
    }
}
