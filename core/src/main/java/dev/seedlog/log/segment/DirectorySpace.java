package dev.seedlog.log.segment;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.DirectoryHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The free space of a log directory, as one shard knows it. A failed write takes the directory offline, so large
 * writers ask here first. They leave a <i>reserve</i> ({@code seedlog.disk.reserve.bytes}) to the small writes that
 * keep a node working:
 *
 * <pre>
 * free space, in reserves
 *   above 1.25   moves and refetches may begin ({@link #hasSpare}); a shortage ends
 *   below 1      the directory {@linkplain #isShort is short of room}: its replicas hand over, or reject producers
 *   below 0.5    only metadata, commits, markers and checkpoints are written ({@link #tryTake})
 * </pre>
 *
 * <p>Shards share no account, and several directories may be on one volume. Only the file system sees all writers. So
 * each takes a small credit between two measurements, and all credits of a node add up to a quarter of the reserve.
 */
public final class DirectorySpace {

    /** The reserve follows the size of the volume. */
    public static final long DERIVED_RESERVE = -1;

    private static final Logger LOG = LoggerFactory.getLogger(DirectorySpace.class);
    private static final long MAX_DERIVED_BYTES = 1L << 30;
    private static final int DERIVED_PART = 10;
    private static final int MARGIN_PART = 4;
    /** The blocks of the indexes, the snapshot and the checkpoints that follow a roll. */
    private static final int ROLL_BYTES = 8 * 4_096;
    /** Rolls leave this part of the reserve, which is less than the ballast. */
    private static final int ROLL_FLOOR_PART = 64;

    private final Disk disk;
    private final DirectoryHealth health;
    private final DirectoryLimits limits;
    private Runnable onChange = () -> {};
    private long totalBytes;
    private long reserveBytes;
    /** The last measurement, less the bytes that were taken and are not part of it. */
    private long freeBytes = Long.MAX_VALUE;
    private long creditBytes;
    private long rollCreditBytes;
    /** The bytes that this turn has taken. The file system may not have them yet. */
    private long turnBytes;
    private boolean isShort;

    DirectorySpace(Disk disk, DirectoryHealth health, DirectoryLimits limits) {
        this.disk = disk;
        this.health = health;
        this.limits = limits;
    }

    /** Sets the listener for changes of {@link #isShort}. It may be called within an append. */
    public void listen(Runnable listener) {
        onChange = listener;
    }

    /** Asks the file system. If that fails, the last figures stay. */
    public void measure() {
        long usableBytes;
        try {
            usableBytes = disk.usableBytes(directory());
            totalBytes = disk.totalBytes(directory());
            reserveBytes = limits.reserveBytes() != DERIVED_RESERVE ? limits.reserveBytes()
                    : Math.min(MAX_DERIVED_BYTES, totalBytes / DERIVED_PART);
        } catch (DiskException e) {
            LOG.debug("Log directory {}: its free space is unknown: {}", directory(), e.getMessage());
            return;
        }
        freeBytes = usableBytes - turnBytes;
        creditBytes = reserveBytes / MARGIN_PART / limits.writers();
        long rollFloorBytes = Math.min(reserveBytes, MAX_DERIVED_BYTES) / ROLL_FLOOR_PART;
        rollCreditBytes = (freeBytes - rollFloorBytes) / 2 / limits.writers();
        if (isShort ? usableBytes >= resumeBytes() : usableBytes < reserveBytes) {
            isShort = !isShort;
            onChange.run();
        }
    }

    /** Takes room for bytes that this turn writes. Returns false if they would leave less than half of the reserve. */
    public boolean tryTake(long bytes) {
        boolean isTaken = tryTake(bytes, reserveBytes / 2);
        turnBytes += isTaken ? bytes : 0;
        return isTaken;
    }

    private boolean tryTake(long bytes, long floorBytes) {
        // A rejection needs no system call: the periodic measurement notices freed space.
        if (reserveBytes > 0 && bytes > creditBytes && leaves(bytes, floorBytes)) {
            measure();
        }
        if (!leaves(bytes, floorBytes)) {
            return false;
        }
        freeBytes -= bytes;
        creditBytes -= bytes;
        return true;
    }

    /** Counts bytes that were written after {@link #hasSpare}. */
    public void onWritten(long bytes) {
        freeBytes -= bytes;
        creditBytes -= bytes;
        if (creditBytes < 0) {
            measure();
        }
    }

    /** Takes room for a compaction. It must not cause a shortage, but may use the reserve to end one. */
    public boolean tryTakeForCompaction(long bytes) {
        return tryTake(bytes, isShort ? reserveBytes / 2 : reserveBytes);
    }

    /**
     * Takes room for the roll of a segment that is to be deleted. Such a roll may use nearly all of the reserve. It
     * frees space only later, so those of all partitions at once could fill the disk.
     */
    public boolean tryTakeForRoll() {
        boolean isTaken = reserveBytes == 0 || rollCreditBytes > 0;
        rollCreditBytes -= ROLL_BYTES;
        return isTaken;
    }

    /** Whether work that can wait may write so many bytes, and still stay clear of the reserve. */
    public boolean hasSpare(long bytes) {
        return leaves(bytes, resumeBytes());
    }

    private boolean leaves(long bytes, long floorBytes) {
        return reserveBytes == 0 || freeBytes - bytes >= floorBytes;
    }

    /** All bytes that were taken are written. */
    public void endTurn() {
        turnBytes = 0;
    }

    /** Whether the free space has fallen below the reserve, and has not reached {@link #resumeBytes} since. */
    public boolean isShort() {
        return isShort;
    }

    /** The free space at which a shortage ends. The margin keeps replicas from rejoining the ISR for one batch. */
    public long resumeBytes() {
        return reserveBytes + reserveBytes / MARGIN_PART;
    }

    /** The reserve; 0 if there is none, and before the first measurement. */
    public long reserveBytes() {
        return reserveBytes;
    }

    /** The size of the volume; 0 before the first measurement. */
    public long totalBytes() {
        return totalBytes;
    }

    /** See {@link Disk#fileSystemId}. */
    public String fileSystemId() {
        return disk.fileSystemId(directory());
    }

    /** An estimate of the free space. */
    public long freeBytes() {
        return freeBytes;
    }

    /** The directory's path. */
    public String directory() {
        return health.directory();
    }
}
