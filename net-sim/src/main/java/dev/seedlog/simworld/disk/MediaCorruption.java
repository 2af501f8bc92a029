package dev.seedlog.simworld.disk;

import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.Trace;

/** Corrupts the data stored on a {@link SimDisk} without changing the name or the size of any file. */
public final class MediaCorruption {
    private final SimDisk disk;

    MediaCorruption(SimDisk disk) {
        this.disk = disk;
    }

    /** Flips bits of a byte permanently. */
    public void corrupt(String path, long position, int mask) {
        disk.note(Trace.Kind.DISK_FAULT, position, mask);
        disk.context().hits().hit(Hits.Kind.BIT_ROT);
        disk.report(path, "has bit rot at byte " + position);
        disk.file(path).corrupt(position, mask);
    }

    /**
     * Flips bits of a byte (bit rot). This counts as an effect when a program reads it.
     *
     * @return repairs the byte, unless it was overwritten
     */
    public Runnable rot(String path, long position, int mask) {
        disk.note(Trace.Kind.DISK_FAULT, position, mask);
        disk.report(path, "has bit rot at byte " + position);
        SimFile file = disk.file(path);
        file.rot(position, mask);
        return repairing(file, position);
    }

    /**
     * Replaces bytes of a file by zeros, as a lost write does. This counts as an effect when a program reads them.
     *
     * @return repairs the bytes, unless they were overwritten
     */
    public Runnable zero(String path, long position, int length) {
        disk.note(Trace.Kind.DISK_FAULT, position, length);
        disk.report(path, "has " + length + " zeros from byte " + position + " on");
        SimFile file = disk.file(path);
        file.corrupt(position, new byte[length]);
        return repairing(file, position);
    }

    /**
     * Makes the sector with this byte unreadable until it is written. Reads, prefetches and transfers to a socket fail,
     * also after a restart. This counts as bit rot when a program meets it.
     *
     * @return makes the sector readable again
     */
    public Runnable breakSector(String path, long position) {
        disk.note(Trace.Kind.DISK_FAULT, position, -1);
        disk.report(path, "has a bad sector at byte " + position);
        SimFile file = disk.file(path);
        file.breakSector(position);
        return repairing(file, position);
    }

    /**
     * Misdirects an earlier write: its bytes are missing at their place, and have overwritten another place. This
     * counts as an effect when a program reads one of the places.
     *
     * @param from the position in {@code path} where the bytes are missing
     * @param to the position in {@code other}, which may be the same file; the two ranges must not overlap
     * @return repairs both places, unless they were overwritten
     */
    public Runnable misdirect(String path, long from, String other, long to, int length) {
        SimFile file = disk.file(path);
        SimFile wrong = disk.file(other);
        boolean overlap = file == wrong && Math.max(from, to) - Math.min(from, to) < length;
        if (length > file.size() - from || length > wrong.size() - to || overlap) {
            throw new IllegalArgumentException(
                    length + " bytes cannot be misdirected from position " + from + " of " + path + " to position " + to
                            + " of " + other);
        }
        disk.note(Trace.Kind.DISK_FAULT, from, to);
        disk.report(path, "is missing " + length + " bytes from byte " + from + " on, which were written to " + other);
        byte[] missing = file.bytes(from, length);
        file.corrupt(from, new byte[length]);
        wrong.corrupt(to, missing);
        Runnable repairing = repairing(file, from);
        return file == wrong ? repairing : () -> {
            repairing.run();
            wrong.repair();
        };
    }

    private Runnable repairing(SimFile file, long position) {
        return () -> {
            disk.note(Trace.Kind.DISK_FAULT, position, 0);
            file.repair();
        };
    }
}
