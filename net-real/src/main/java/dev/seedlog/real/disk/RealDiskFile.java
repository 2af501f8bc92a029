package dev.seedlog.real.disk;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.FlushDone;
import dev.seedlog.real.base.NioViews;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.agrona.MutableDirectBuffer;

/** An open file, for use by the shard (event loop) that opened it. */
final class RealDiskFile implements DiskFile {

    private final SharedFile file;
    private final FileChannel channel;
    private final DiskTasks tasks;
    private final DiskLanes.Lane lane;
    private final NioViews views;
    private boolean truncatedSinceFlush;
    private boolean closed;
    /** The channel's own position, at which a gathered write starts. */
    private long channelPosition;
    /** The file has at least this size. */
    private long knownSize;

    /**
     * @param lane the thread for its flushes and prefetches
     * @param views the views of the shard
     */
    RealDiskFile(SharedFile file, DiskTasks tasks, DiskLanes.Lane lane, NioViews views) {
        this.file = file;
        this.channel = file.channel();
        this.tasks = tasks;
        this.lane = lane;
        this.views = views;
    }

    @Override
    public String path() {
        return file.path();
    }

    @Override
    public long size() {
        requireOpen();
        FileInUse.begin(path());
        try {
            knownSize = channel.size();
            return knownSize;
        } catch (IOException e) {
            throw DiskErrors.of(path(), "reading the size", e);
        } finally {
            FileInUse.end();
        }
    }

    @Override
    public int read(long position, MutableDirectBuffer target, int offset, int length) {
        requireOpen();
        return file.read(views.once(target, offset, length), position);
    }

    @Override
    public void write(long position, BufferSlice[] parts, int count) {
        requireOpen();
        int used = 0;
        int sizeBytes = 0;
        for (int i = 0; i < count; i++) {
            BufferSlice part = parts[i];
            if (part.lengthBytes() > 0) {
                views.put(used++, part.buffer(), part.offset(), part.lengthBytes());
                sizeBytes = Math.addExact(sizeBytes, part.lengthBytes());
            }
        }
        FileInUse.begin(path());
        try {
            if (used > 0) {
                writeAll(position, views.array(), used, sizeBytes);
            }
        } catch (IOException e) {
            channelPosition = -1;
            throw DiskErrors.ofWrite(path(), sizeBytes, e);
        } finally {
            FileInUse.end();
            views.forgetLarge(used);
        }
        knownSize = Math.max(knownSize, position + sizeBytes);
    }

    /** Uses one system call if possible, without a seek for appends. */
    private void writeAll(long position, ByteBuffer[] buffers, int count, int sizeBytes) throws IOException {
        if (count == 1) {
            for (long at = position; buffers[0].hasRemaining();) {
                at += channel.write(buffers[0], at);
            }
            return;
        }
        long left = sizeBytes;
        if (channelPosition != position) {
            channel.position(position);
        }
        for (int first = 0; left > 0;) {
            left -= channel.write(buffers, first, count - first);
            while (first < count && !buffers[first].hasRemaining()) {
                first++;
            }
        }
        channelPosition = position + sizeBytes;
    }

    @Override
    public void truncate(long size) {
        requireOpen();
        if (size < 0 || size > size()) {
            throw new IllegalArgumentException("cannot truncate " + path() + " of " + knownSize + " bytes to " + size);
        }
        truncatedSinceFlush = true;
        channelPosition = -1;
        knownSize = size;
        file.truncate(size);
    }

    @Override
    public long truncationGeneration() {
        return file.generation();
    }

    @Override
    public void flush(FlushDone done) {
        long end = size();
        long askedGeneration = file.generation();
        boolean withMetadata = truncatedSinceFlush;
        truncatedSinceFlush = false;
        file.retain();
        tasks.submit(lane.flushes(), () -> {
            DiskException failure = file.flush(withMetadata);
            file.release();
            tasks.completed(() -> done.onFlushed(askedGeneration, end, failure));
        });
    }

    @Override
    public FileRegion region(long position, int length) {
        requireOpen();
        boolean within = position >= 0 && length >= 0
                && (position <= knownSize - length || position <= size() - length);
        if (!within) {
            throw new IllegalArgumentException(length + " bytes at " + position + " are not within " + path() + " of "
                    + knownSize + " bytes");
        }
        return new RealFileRegion(file, position, length);
    }

    @Override
    public boolean isHeld() {
        return file.references() > (closed ? 0 : 1);
    }

    @Override
    public boolean takeRegionFailure() {
        return file.takeRegionFailure();
    }

    @Override
    public void prefetch(FileRegion region, Runnable inspection, DiskDone done) {
        requireOpen();
        RealFileRegion own = (RealFileRegion) region;
        if (!own.isOf(file)) {
            throw new IllegalArgumentException("the region does not belong to " + path());
        }
        own.retain();
        tasks.submit(lane.prefetches(), () -> {
            DiskException failure = null;
            try {
                own.touch(PageWarmer.ofThread());
            } catch (IOException e) {
                file.onRegionFailure();
                failure = DiskErrors.of(path(), "prefetching", e);
            }
            inspection.run();
            own.release();
            DiskException outcome = failure;
            tasks.completed(() -> done.onDone(outcome));
        });
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            file.release();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException(path() + " is closed");
        }
    }
}
