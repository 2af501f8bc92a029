package dev.seedlog.log.segment;

import dev.seedlog.env.Clock;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timers;
import dev.seedlog.log.file.BadSectors;
import dev.seedlog.log.file.DirectoryCheckpoints;
import dev.seedlog.log.file.DirectoryHealth;
import dev.seedlog.log.file.DiskQueue;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.ReclaimingDisk;
import dev.seedlog.metric.MetricTimer;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** The disk, clock, checkpoints and open files that all logs of a shard in one log directory share. */
public final class LogContext {

    private static final int INDEX_CHUNK_BYTES = 8 * 1_024;

    private final ShardEnv env;
    private final DirectoryHealth health;
    private final DirectoryCheckpoints checkpoints;
    private final RandomSource random;
    private final BatchScan scan;
    private final UnsafeBuffer indexChunk = new UnsafeBuffer(new byte[INDEX_CHUNK_BYTES]);
    private final BadSectors badSectors = new BadSectors();
    private final OpenLogFiles openFiles;
    private final DiskQueue flushQueue;
    private final DiskQueue prefetchQueue;
    private final PendingRolls rolls;
    private final SegmentBudget segments;
    private final MetricTimer flushes;
    private final DirectorySpace space;

    /**
     * @param env the shard's environment
     * @param health whether the directory is online
     * @param checkpoints makes recovery points and log starts durable
     */
    public LogContext(ShardEnv env, DirectoryHealth health, DirectoryCheckpoints checkpoints, DirectoryLimits limits) {
        this.env = env;
        this.health = health;
        this.checkpoints = checkpoints;
        this.random = env.random().fork("log");
        this.scan = new BatchScan(env.faults());
        this.flushQueue = new DiskQueue(env.disk(), limits.files().maxFlushes());
        this.prefetchQueue = new DiskQueue(env.disk(), limits.files().maxPrefetches());
        this.openFiles = new OpenLogFiles(limits.files(), flushQueue, prefetchQueue, env.timers());
        if (env.disk() instanceof ReclaimingDisk reclaiming) {
            reclaiming.reclaimFrom(openFiles::shrink);
        }
        this.rolls = new PendingRolls(limits.files().maxIdleFiles());
        this.segments = new SegmentBudget(limits.segmentHeapBytes(), env.clock());
        this.flushes = new MetricTimer(env.clock()::nanoTime);
        this.space = new DirectorySpace(env.disk(), health, limits);
    }

    /** The shard's disk. */
    public Disk disk() {
        return env.disk();
    }

    /** The shard's clock. */
    public Clock clock() {
        return env.clock();
    }

    /** The shard's timers. */
    public Timers timers() {
        return env.timers();
    }

    /** The shard's probes. */
    public Probes probes() {
        return env.probes();
    }

    /** The shard's injected faults. */
    public Faults faults() {
        return env.faults();
    }

    /** Random numbers for the logs alone. */
    public RandomSource random() {
        return random;
    }

    /** Returns a suffix for segments that are set aside, which no file in the log's directory has yet. */
    public String newStrayEnding(String directory, String why) {
        List<String> names = disk().list(directory).stream().map(DirectoryEntry::name).toList();
        while (true) {
            String ending = LogFileNames.straySegment(why, random.nextLong());
            if (names.stream().noneMatch(name -> name.endsWith(ending))) {
                return ending;
            }
        }
    }

    /** The directory's checkpoints. */
    public DirectoryCheckpoints checkpoints() {
        return checkpoints;
    }

    /** Measures the flushes of the logs. */
    public MetricTimer flushes() {
        return flushes;
    }

    /** The rolls of the logs that are not flushed yet. */
    public PendingRolls rolls() {
        return rolls;
    }

    SegmentBudget segments() {
        return segments;
    }

    /** The buffer that all logs share to read many index entries. */
    UnsafeBuffer indexChunk() {
        return indexChunk;
    }

    /** The unreadable sectors of segments and indexes. */
    public BadSectors badSectors() {
        return badSectors;
    }

    /** The queue for the flushes of all files of the logs. */
    public DiskQueue flushQueue() {
        return flushQueue;
    }

    /** The queue for the prefetches of readers. */
    public DiskQueue prefetchQueue() {
        return prefetchQueue;
    }

    /** Whether a response may keep another file open. */
    public boolean canHoldFile() {
        return openFiles.canHoldFile();
    }

    OpenLogFiles openFiles() {
        return openFiles;
    }

    /** The scan that all logs share. It must not be used across turns, or for two files at once. */
    public BatchScan scan() {
        return scan;
    }

    /** Whether the directory is online. */
    public DirectoryHealth health() {
        return health;
    }

    /** The directory's free space. */
    public DirectorySpace space() {
        return space;
    }
}
