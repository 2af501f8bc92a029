package dev.seedlog.simworld.disk;

import dev.seedlog.env.DiskException;
import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.RandomValues;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Configures fault injection for a simulated disk. No faults are enabled by default. */
public final class DiskFaults {

    private final RandomSource random;
    private final Hits hits;
    private final Consumer<String> report;
    private Predicate<String> where = path -> true;
    private int readPermille;
    private int writePermille;
    private int fileOperationPermille;
    private int flushPermille;
    private int misdirectPermille;
    private int slowFactor = 1;
    private long latencyNanos;
    private Predicate<String> stuck = path -> false;
    private Runnable unstuck = () -> {};
    private long failed;
    private boolean flushesFailed;
    private long mayFail = Long.MAX_VALUE;

    DiskFaults(RandomSource random, Hits hits, Consumer<String> report) {
        this.report = report;
        this.random = random;
        this.hits = hits;
    }

    /** Limits the faults to some paths. */
    public DiskFaults where(Predicate<String> path) {
        where = path;
        return this;
    }

    /** Limits how many more operations may fail or be misdirected. */
    public DiskFaults atMost(long times) {
        mayFail = times;
        return this;
    }

    /** Makes reads fail with this probability, in thousandths. */
    public DiskFaults failReads(int permille) {
        readPermille = permille;
        return this;
    }

    /** Makes writes fail with this probability, in thousandths. A random part of the bytes is written. */
    public DiskFaults failWrites(int permille) {
        writePermille = permille;
        return this;
    }

    /** Makes creating, renaming, truncating and deleting files fail with this probability, in thousandths. */
    public DiskFaults failFileOperations(int permille) {
        fileOperationPermille = permille;
        return this;
    }

    /**
     * Makes flushes fail with this probability, in thousandths. Data of a failed flush never becomes durable, even if
     * later flushes succeed.
     */
    public DiskFaults failFlushes(int permille) {
        flushPermille = permille;
        return this;
    }

    /** Misdirects writes to another place in the same file with this probability, in thousandths, without an error. */
    public DiskFaults misdirectWrites(int permille) {
        misdirectPermille = permille;
        return this;
    }

    /** Makes flushes and prefetches slower by this factor. */
    public DiskFaults slow(int factor) {
        slowFactor = factor;
        return this;
    }

    /** Sets how long a shard blocks when it creates, renames or deletes a file, or reads an uncached page. */
    public DiskFaults latency(long nanos) {
        latencyNanos = nanos;
        return this;
    }

    /** See {@link #latency}. */
    public long latencyNanos() {
        return latencyNanos;
    }

    /** Blocks all flushes and prefetches. */
    public DiskFaults stick() {
        return stick(path -> true);
    }

    /** Blocks the flushes and prefetches of some paths. */
    public DiskFaults stick(Predicate<String> paths) {
        stuck = paths;
        return this;
    }

    /** Completes the blocked operations, and unblocks the disk. */
    public DiskFaults unstick() {
        stuck = path -> false;
        unstuck.run();
        return this;
    }

    /** Ends all faults. */
    public void clear() {
        where = path -> true;
        readPermille = 0;
        writePermille = 0;
        fileOperationPermille = 0;
        flushPermille = 0;
        misdirectPermille = 0;
        slowFactor = 1;
        latencyNanos = 0;
        mayFail = Long.MAX_VALUE;
        unstick();
    }

    /** The number of operations that failed, were misdirected, or found the disk full. */
    public long failed() {
        return failed;
    }

    /**
     * Whether a flush has failed since the host booted or the disk was replaced. If so, later flushes may report
     * success without making data durable.
     */
    public boolean flushesFailed() {
        return flushesFailed;
    }

    /** Whether a flush has failed, or flush failures are currently being injected. */
    public boolean flushesMayFail() {
        return flushesFailed || flushPermille > 0;
    }

    /** Forgets failed flushes. */
    void forget() {
        flushesFailed = false;
    }

    /** Records a write to the full disk. */
    public void full() {
        failed++;
        hits.hit(Hits.Kind.DISK_FULL);
        report.accept("disk full");
    }

    boolean isStuck(String path) {
        return stuck.test(path);
    }

    int slowFactor() {
        return slowFactor;
    }

    void onUnstuck(Runnable action) {
        unstuck = action;
    }

    void beforeRead(String path) {
        if (fails(path, readPermille, Hits.Kind.FAILED_READ)) {
            throw new DiskException(DiskException.Kind.IO_ERROR, path, "cannot read", null);
        }
    }

    /** Throws a {@link DiskException} if {@link #failFileOperations} selects this operation, such as "rename". */
    public void beforeFileOperation(String operation, String path) {
        if (fails(path, fileOperationPermille, Hits.Kind.FAILED_WRITE)) {
            throw new DiskException(DiskException.Kind.IO_ERROR, path, "cannot " + operation, null);
        }
    }

    /** The position at which a write takes place. */
    public long place(String path, long position, int length, long size) {
        if (size < length || !fails(path, misdirectPermille, Hits.Kind.MISDIRECTED)) {
            return position;
        }
        long sectors = (size - length) / SimFile.SECTOR_BYTES;
        return SimFile.SECTOR_BYTES * RandomValues.between(random, 0, sectors);
    }

    public boolean failsWrite(String path) {
        return fails(path, writePermille, Hits.Kind.FAILED_WRITE);
    }

    public boolean failsFlush(String path) {
        boolean fails = fails(path, flushPermille, Hits.Kind.FAILED_FLUSH);
        flushesFailed |= fails;
        return fails;
    }

    private boolean fails(String path, int permille, Hits.Kind kind) {
        boolean fails = permille > 0 && mayFail > 0 && where.test(path) && RandomValues.chance(random, permille);
        if (fails) {
            failed++;
            mayFail--;
            hits.hit(kind);
            report.accept(kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " of " + path);
        }
        return fails;
    }
}
