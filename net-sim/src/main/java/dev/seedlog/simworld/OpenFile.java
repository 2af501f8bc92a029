package dev.seedlog.simworld;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskException.Kind;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.FlushDone;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.disk.SimFile;
import dev.seedlog.simworld.disk.TurnJournal;
import dev.seedlog.simworld.engine.Trace;
import org.agrona.MutableDirectBuffer;

/** A shard's handle to an open file on a simulated disk. */
final class OpenFile implements DiskFile {

    private final DiskIo io;
    private final SimDisk disk;
    private final SimFile file;
    private final String path;
    private final boolean writable;
    private final Runnable closeHandle;
    private final long truncationsBefore;
    private int holders;
    private boolean regionFailed;
    private boolean closed;

    OpenFile(DiskIo io, SimFile file, String path, boolean writable, Runnable closeHandle) {
        this.io = io;
        this.disk = io.disk();
        this.file = file;
        this.path = path;
        this.writable = writable;
        this.closeHandle = closeHandle;
        this.truncationsBefore = file.truncations();
        io.process().addOpenFiles(1);
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public long size() {
        checkOpen();
        return file.size();
    }

    @Override
    public int read(long position, MutableDirectBuffer target, int offset, int length) {
        checkOpen();
        if (position < 0 || length < 0) {
            throw new IllegalArgumentException("cannot read " + length + " bytes at " + position + " of " + path);
        }
        io.trace().note(Trace.Kind.READ, position, length, path);
        io.access(path);
        disk.checkReadable(file, path, position, length);
        long coldPages = disk.pageCache().coldPages();
        disk.reading(file, path, position, length);
        if (disk.pageCache().coldPages() > coldPages) {
            io.awaitDevice();
        }
        return file.read(position, target, offset, length);
    }

    @Override
    public void write(long position, BufferSlice[] parts, int count) {
        checkWritable();
        int length = 0;
        for (int i = 0; i < count; i++) {
            length = Math.addExact(length, parts[i].lengthBytes());
        }
        if (position < 0) {
            throw new IllegalArgumentException("cannot write at " + position + " of " + path);
        }
        for (int i = 0; i < count && position == file.size(); i++) {
            disk.appending(path, parts[i]);
        }
        long fits = file.size() + disk.volumes().freeBytes(path) - position;
        boolean fails = disk.faults().failsWrite(path);
        int written = fails ? disk.prefixOf(length) : (int) Math.max(0, Math.min(length, fits));
        if (written > 0) {
            long place = disk.faults().place(path, position, written, file.size());
            writeJournaled(place, parts, written);
            if (place != position && position + written > file.size()) {
                // The file has grown, but the misdirected bytes are missing.
                BufferSlice[] zeros = {BufferSlice.of(new byte[(int) (position + written - file.size())])};
                writeJournaled(file.size(), zeros, zeros[0].lengthBytes());
            }
        }
        if (written < length || fails) {
            if (!fails) {
                disk.faults().full();
            }
            throw new DiskException(fails ? Kind.IO_ERROR : Kind.NO_SPACE, path, "cannot write", null);
        }
    }

    private void writeJournaled(long position, BufferSlice[] parts, int length) {
        long sizeBefore = file.size();
        int overwritten = (int) Math.max(0, Math.min(length, sizeBefore - position));
        byte[] before = overwritten > 0 ? file.bytes(position, overwritten) : new byte[0];
        io.journal().add(new UndoWrite(disk, file, position, length, sizeBefore, before));
        int done = 0;
        for (int i = 0; done < length; i++) {
            int part = Math.min(length - done, parts[i].lengthBytes());
            io.trace().note(Trace.Kind.WRITE, position + done, parts[i].buffer(), parts[i].offset(), part, path);
            io.reportWrite(path);
            file.write(position + done, parts[i].buffer(), parts[i].offset(), part);
            done += part;
        }
        file.setLastModifiedMs(io.epochMillis());
        disk.pageCache().load(file, position, length);
        disk.used(file.size() - sizeBefore);
    }

    @Override
    public void truncate(long size) {
        checkWritable();
        if (size < 0 || size > file.size()) {
            throw new IllegalArgumentException("cannot truncate " + path + " of " + file.size() + " bytes to " + size);
        }
        disk.faults().beforeFileOperation("truncate", path);
        io.trace().note(Trace.Kind.TRUNCATE, size, file.size(), path);
        io.reportReplace(path);
        long cut = file.size() - size;
        long number = disk.nextOperation();
        SimFile.Truncation before = file.truncate(size);
        file.setLastModifiedMs(io.epochMillis());
        disk.truncated(file);
        disk.used(-cut);
        io.journal().add(new TurnJournal.Step(number, file) {
            @Override
            protected void undo(int keepBytes) {
                file.untruncate(before);
                disk.used(cut);
            }
        });
    }

    @Override
    public long truncationGeneration() {
        return file.truncations() - truncationsBefore;
    }

    @Override
    public void flush(FlushDone done) {
        checkOpen();
        long generation = truncationGeneration();
        long end = file.size();
        long baseline = file.beginFlush();
        io.trace().note(Trace.Kind.FLUSH, end, generation, path);
        long beganNanos = io.nowNanos();
        holders++;
        io.flushWhenReleased(path, () -> {
            release();
            DiskException failure = io.failureOfFlush(path);
            if (failure == null) {
                file.flushed(baseline);
            } else {
                file.flushFailed(baseline);
            }
            io.reportFlushed(path, beganNanos, failure != null);
            return () -> done.onFlushed(generation, end, failure);
        });
    }

    @Override
    public FileRegion region(long position, int length) {
        checkOpen();
        if (position < 0 || length < 0 || position > file.size() - length) {
            throw new IllegalArgumentException(length + " bytes at " + position + " are not within " + path + " of "
                    + file.size());
        }
        holders++;
        return new SimRegion(disk, file, this, position, length);
    }

    void onRegionFailure() {
        regionFailed = true;
    }

    /** A region was sliced. */
    void retain() {
        holders++;
    }

    /** A region or a flush has ended. */
    void release() {
        if (--holders == 0 && closed) {
            io.process().addOpenFiles(-1);
            closeHandle.run();
        }
    }

    @Override
    public boolean isHeld() {
        return holders > 0;
    }

    @Override
    public boolean takeRegionFailure() {
        boolean failed = regionFailed;
        regionFailed = false;
        return failed;
    }

    @Override
    public void prefetch(FileRegion region, Runnable inspection, DiskDone done) {
        checkOpen();
        region.retain();
        io.whenReleased(path, () -> {
            DiskException failure = ((SimRegion) region).prefetch();
            inspection.run();
            region.release();
            return () -> done.onDone(failure);
        });
    }

    @Override
    public void close() {
        if (!closed && holders == 0) {
            io.process().addOpenFiles(-1);
            closeHandle.run();
        }
        closed = true;
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException(path + " is closed");
        }
    }

    private void checkWritable() {
        io.access(path);
        checkOpen();
        if (!writable) {
            throw new DiskException(Kind.ACCESS_DENIED, path, "it was opened for reading", null);
        }
    }

    /** Undoes a write, or its last part. */
    private static final class UndoWrite extends TurnJournal.Step {
        private final SimDisk disk;
        private final SimFile file;
        private final long position;
        private final int length;
        private final long sizeBefore;
        private final byte[] before;

        private UndoWrite(SimDisk disk, SimFile file, long position, int length, long sizeBefore, byte[] before) {
            super(disk.nextOperation(), file);
            this.disk = disk;
            this.file = file;
            this.position = position;
            this.length = length;
            this.sizeBefore = sizeBefore;
            this.before = before;
        }

        @Override
        protected int lengthBytes() {
            return length;
        }

        @Override
        protected void undo(int keepBytes) {
            if (keepBytes < before.length) {
                file.write(position + keepBytes, before, keepBytes, before.length - keepBytes);
            }
            long sizeNow = file.size();
            file.shrink(Math.min(sizeNow, keepBytes == 0 ? sizeBefore : Math.max(sizeBefore, position + keepBytes)));
            disk.used(file.size() - sizeNow);
        }
    }
}
