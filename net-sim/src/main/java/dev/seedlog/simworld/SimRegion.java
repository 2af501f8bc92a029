package dev.seedlog.simworld;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DiskException;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.disk.SimFile;
import java.util.Objects;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** A region of a simulated file. Using the region after its last reference is released fails the run. */
final class SimRegion implements FileRegion {

    private final SimDisk disk;
    private final SimFile file;
    private final String path;
    private final long position;
    private final int length;
    private final long generation;
    private final OpenFile descriptor;
    private int references = 1;

    SimRegion(SimDisk disk, SimFile file, OpenFile descriptor, long position, int length) {
        this(disk, file, descriptor, position, length, file.truncations());
    }

    private SimRegion(SimDisk disk, SimFile file, OpenFile descriptor, long position, int length, long generation) {
        this.descriptor = descriptor;
        this.disk = disk;
        this.file = file;
        this.path = descriptor.path();
        this.position = position;
        this.length = length;
        this.generation = generation;
    }

    @Override
    public int sizeBytes() {
        return length;
    }

    @Override
    public boolean valid() {
        return file.truncations() == generation;
    }

    @Override
    public int read(int from, MutableDirectBuffer target, int offset, int count) {
        checkHeld();
        if (from < 0 || count < 0 || from > length - count) {
            throw new IllegalArgumentException(count + " bytes at " + from + " are not within a region of " + length);
        }
        if (!valid()) {
            return 0;
        }
        DiskException failure = failureOfRead(from, count);
        if (failure != null) {
            throw failure;
        }
        disk.reading(file, path, position + from, count);
        return file.read(position + from, target, offset, count);
    }

    /** Loads the region into the page cache, and returns the error if there is one. */
    @Nullable DiskException prefetch() {
        disk.pageCache().load(file, position, length);
        return failureOfRead(0, length);
    }

    /** The error of a read or a prefetch of these bytes. */
    @Nullable DiskException failureOfRead(int from, int count) {
        try {
            disk.checkReadable(file, path, position + from, count);
            return null;
        } catch (DiskException e) {
            descriptor.onRegionFailure();
            return e;
        }
    }

    @Override
    public FileRegion slice(int from, int lengthBytes) {
        checkHeld();
        Objects.checkFromIndexSize(from, lengthBytes, length);
        descriptor.retain();
        return new SimRegion(disk, file, descriptor, position + from, lengthBytes, generation);
    }

    @Override
    public void retain() {
        checkHeld();
        references++;
    }

    @Override
    public void release() {
        checkHeld();
        if (--references == 0) {
            descriptor.release();
        }
    }

    private void checkHeld() {
        if (references <= 0) {
            throw new IllegalStateException("a region of " + path + " is used after its last release");
        }
    }
}
