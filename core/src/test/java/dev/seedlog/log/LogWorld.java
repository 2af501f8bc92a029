package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Disk;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.recovery.LogRecovery;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** One shard with one log directory. The test runs the turns. Each start is a new process on the same disk. */
public class LogWorld implements LogDirectory.Listener, PartitionLog.Listener {

    /** The log directory. */
    public static final String PATH = "/data";
    /** The partition. */
    public static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    public static final Uuid TOPIC_ID = new Uuid(7, 9);
    /** Deliberately low, so that files are constantly closed and reopened. */
    public int maxOpenFiles = 2;

    /** A batch that was read. */
    public record Read(long baseOffset, long lastOffset, int epoch, long maxTimestampMs, long crc) {
    }

    public final Disk disk;
    public final Runnable completeFlushes;
    private Uuid directoryId = new Uuid(3, 4);
    public long nowMs = 1_000_000;
    public boolean awaitsClocks;
    public Faults faults = Faults.NONE;
    public TimerQueue timers;
    public ShardEnv env;
    public LogDirectory directory;
    public Runnable whenOffline = () -> {};
    public boolean open;
    public LogDirectoryOffline offline;
    public LogConfig config = LogConfig.DEFAULT;
    public boolean isReplicated;
    public long flushedEnd;
    public int written;
    public int appendable;
    public int prefetched;
    public LogRecovery recovery;

    LogWorld(Disk disk, Runnable completeFlushes) {
        this.disk = disk;
        this.completeFlushes = completeFlushes;
    }

    public static LogWorld on(MemoryDisk disk) {
        LogWorld world = new LogWorld(disk, disk::complete);
        disk.epochMillis = () -> world.nowMs;
        return world;
    }

    /** Sets the id of the directory, which must be unique among several. */
    public LogWorld withDirectoryId(Uuid id) {
        directoryId = id;
        return this;
    }

    /** Starts a process, which opens the directory. */
    public LogWorld start() {
        Clock clock = new Clock() {
            @Override
            public long nanoTime() {
                return nowMs * 1_000_000;
            }

            @Override
            public long epochMillis() {
                return nowMs;
            }

            @Override
            public long expiryMillis() {
                return awaitsClocks ? NOTHING_EXPIRES : nowMs;
            }
        };
        timers = new TimerQueue(clock);
        env = new ShardEnv(clock, timers, new SeededRandom(1), null, disk, null,
                id -> faults.at(id), Probes.NONE);
        disk.createDirectories(PATH);
        open = false;
        offline = null;
        directory = new LogDirectory(env, PATH, maxOpenFiles, this);
        directory.open(new DirectoryIdentity("cluster", 1, directoryId));
        for (int i = 0; i < 10 && !open && offline == null; i++) {
            turn();
        }
        return this;
    }

    /** Records a broker startup in the durability marker, as a broker does before it registers and appends. */
    public LogWorld beginRun() {
        boolean[] begun = new boolean[1];
        directory.beginRun(new Uuid(1, nowMs), null, false, () -> begun[0] = true);
        for (int i = 0; i < 10 && !begun[0] && offline == null; i++) {
            turn();
        }
        return this;
    }

    public void turn() {
        completeFlushes.run();
        timers.expire();
        directory.turnWrites().writeAll();
    }

    public void turns(int count) {
        for (int i = 0; i < count; i++) {
            turn();
        }
    }

    /** Runs one event loop iteration per millisecond, so that timer-driven work makes progress. */
    public void runForMs(int durationMs) {
        for (int i = 0; i < durationMs; i++) {
            nowMs++;
            turn();
        }
    }

    public PartitionLog create() {
        return directory.create(PARTITION, TOPIC_ID, config, this);
    }

    /** Loads the existing log. Returns null if that fails. */
    public PartitionLog load() {
        recovery = directory.recover(PARTITION, config, this, () -> {});
        recovery.setReplicated(isReplicated);
        for (int i = 0; i < 1_000; i++) {
            LogRecovery.State state = recovery.advance();
            if (state == LogRecovery.State.READY) {
                directory.add(recovery.loaded());
                return recovery.loaded();
            }
            if (state == LogRecovery.State.FAILED) {
                return null;
            }
            completeFlushes.run();
        }
        throw new AssertionError("recovery does not end");
    }

    /** Stops cleanly. */
    public void stop() {
        boolean[] closed = new boolean[1];
        directory.closeCleanly(5, () -> closed[0] = true);
        for (int i = 0; i < 50 && !closed[0]; i++) {
            runForMs(1);
        }
        if (!closed[0]) {
            throw new AssertionError("the directory does not close", offline);
        }
    }

    public static AppendResult append(PartitionLog log, UnsafeBuffer batch, int epoch) {
        return log.appendAsLeader(batch, 0, batch.capacity(), epoch, AppendOrigin.CLIENT);
    }

    /** Reads all batches from an offset to the log end, using multiple reads. */
    public static List<Read> readAll(PartitionLog log, long from, int maxBytes) {
        List<Read> found = new ArrayList<>();
        long offset = from;
        while (offset < log.logEndOffset()) {
            LogRead read = log.read(offset, maxBytes, true, Long.MAX_VALUE);
            if (read.region() == null) {
                throw new AssertionError("nothing at " + offset + " of " + log.logEndOffset());
            }
            long next = decode(read, found);
            if (next <= offset) {
                throw new AssertionError("no progress at " + offset);
            }
            offset = next;
        }
        return found;
    }

    static long decode(LogRead read, List<Read> found) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[read.sizeBytes()]);
        read.region().read(0, bytes, 0, bytes.capacity());
        read.region().release();
        BatchCursor cursor = new BatchCursor().wrap(bytes, 0, bytes.capacity());
        long next = -1;
        while (cursor.next() == BatchCursor.Step.BATCH) {
            RecordBatch batch = cursor.batch();
            if (!batch.isCrcValid()) {
                throw new AssertionError("wrong checksum of " + batch);
            }
            found.add(new Read(batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch(),
                    batch.maxTimestamp(), batch.crc()));
            next = batch.nextOffset();
        }
        return next;
    }

    @Override
    public void onOpen(LogDirectory opened) {
        open = true;
    }

    @Override
    public void onOffline(LogDirectory failed, LogDirectoryOffline reason) {
        whenOffline.run();
        offline = reason;
    }

    @Override
    public void onWritten(PartitionLog log) {
        written++;
    }

    @Override
    public void onFlushed(PartitionLog log) {
        flushedEnd = log.flushedEndOffset();
    }

    @Override
    public void onPrefetched(PartitionLog log) {
        prefetched++;
    }

    @Override
    public void onAppendable(PartitionLog log) {
        appendable++;
    }
}
