package dev.seedlog.log.io;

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

/** The resources shared by a shard's logs in one log directory, such as the disk, clock, checkpoints and open files. */
public final class LogContext {

    private static final int INDEX_CHUNK_BYTES = 8 * 1_024;

    private final ShardEnv env;
    private final DirectoryHealth health;
    private final DirectoryCheckpoints checkpoints;
    private final RandomSource random;
    private final BatchScan scan;
    private final PageCache pageCache;
    private final UnsafeBuffer indexChunk = new UnsafeBuffer(new byte[INDEX_CHUNK_BYTES]);
    private final BadSectors badSectors = new BadSectors();
    private final LogActivity activity = new LogActivity();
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
        this.pageCache = new PageCache(env.clock(), env.shards());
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

    public LogActivity activity() {
        return activity;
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

    /** A random source dedicated to the logs. */
    public RandomSource random() {
        return random;
    }

    /** Returns a suffix for quarantined segments that no file in the partition directory uses yet. */
    public String newStrayEnding(String directory, String why) {
        List<String> names = disk().list(directory).stream().map(DirectoryEntry::name).toList();
        while (true) {
            String ending = LogFileNames.straySegment(why, clock().clusterMillis(), random.nextLong());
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

    /** Tracks the segment rolls that have not been flushed yet. */
    public PendingRolls rolls() {
        return rolls;
    }

    public SegmentBudget segments() {
        return segments;
    }

    /** The buffer for bulk index reads, shared by all logs in this context. */
    public UnsafeBuffer indexChunk() {
        return indexChunk;
    }

    /** The unreadable sectors of segments and indexes. */
    public BadSectors badSectors() {
        return badSectors;
    }

    /** The queue that limits concurrent file flushes. */
    public DiskQueue flushQueue() {
        return flushQueue;
    }

    /** The queue that limits concurrent prefetches for readers. */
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

    /** The shared batch scanner. Must not be used across event loop iterations or for two files concurrently. */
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

    /** Whether this shard has as many segments in the log directory as its heap allows. */
    public boolean isSegmentBudgetExhausted() {
        return segments().isExhausted();
    }

    public PageCache pageCache() {
        return pageCache;
    }
}
