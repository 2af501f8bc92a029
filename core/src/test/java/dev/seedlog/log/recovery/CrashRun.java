package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.BatchPosition;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.LogWorld.Read;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One seed: several processes append, truncate, delete and flush at random. Each is killed or loses power at any disk
 * operation. Then the recovered records are compared with the written ones.
 */
final class CrashRun {

    /** The kinds of crashes, as the disk of the test performs them. */
    interface CrashingDisk {
        /** Kills the next process during its operation number {@code operations}. */
        void killAfter(long operations, RandomSource random);

        void kill();

        void cutPower(RandomSource random);
    }

    /** The counts over all seeds. */
    static final class Totals {
        int batches;
        int kills;
        int powerCuts;
        int tornTails;
        int truncations;
        int killedInTurn;
        int startsMoved;
        int cutWhileRecovering;
        int helpersCorrupt;

        @Override
        public String toString() {
            return "batches " + batches + ", kills " + kills + ", power cuts " + powerCuts + ", shorter after a cut "
                    + tornTails + ", truncations " + truncations + ", killed within a turn " + killedInTurn
                    + ", log starts moved " + startsMoved + ", cut while recovering " + cutWhileRecovering
                    + ", helper files damaged " + helpersCorrupt;
        }
    }

    private record Written(Read read, long producerId, int lastSequence) {
    }

    private static final String DIRECTORY = LogWorld.PATH + "/" + LogWorld.PARTITION;
    private static final List<String> CHECKPOINTS = List.of(LogFileNames.RECOVERY_POINTS, LogFileNames.LOG_STARTS,
            LogFileNames.HIGH_WATERMARKS, LogFileNames.CLEANER_OFFSETS);
    private static final List<String> HELPERS = List.of(LogFileNames.INDEX, LogFileNames.TIME_INDEX,
            LogFileNames.TXN_INDEX, LogFileNames.SNAPSHOT, LogFileNames.LEADER_EPOCHS, LogFileNames.PARTITION_METADATA);
    private static final List<String> MARKERS =
            List.of(LogFileNames.DURABILITY, LogWorld.PARTITION + "/" + LogFileNames.TRUNCATING);

    private final RandomSource random;
    private final LogWorld world;
    private final CrashingDisk disk;
    private final Class<? extends RuntimeException> killed;
    private final Totals totals;
    private final TreeMap<Long, Integer> sequences = new TreeMap<>();

    /** All batches of the log since offset 0, except those of this turn. */
    private List<Written> written = new ArrayList<>();
    private final List<Written> queued = new ArrayList<>();
    /** The log before a truncation that may not be durable yet, or null. */
    private List<Written> beforeTruncation;
    private long durableEnd;
    /** The only checkpoint that this run corrupts. If all were lost, their content could not be recovered. */
    private final String checkpoint;
    private int epoch;
    private PartitionLog log;
    private boolean stopped;

    CrashRun(long seed, LogWorld world, CrashingDisk disk, Class<? extends RuntimeException> killed, Totals totals) {
        this.random = new SeededRandom(seed);
        this.checkpoint = CHECKPOINTS.get(new SeededRandom(seed).fork("checkpoint").nextInt(CHECKPOINTS.size()));
        this.world = world;
        this.disk = disk;
        this.killed = killed;
        this.totals = totals;
    }

    void run() {
        generateConfig();
        world.start().beginRun();
        log = world.create();
        int lives = 2 + random.nextInt(4);
        for (int life = 0; life < lives; life++) {
            live();
            boolean power = random.nextInt(2) == 0;
            crash(power);
            if (random.nextInt(3) == 0) {
                cutWhileRecovering();
                power = true;
            }
            if (random.nextInt(20) == 0) {
                recoverWithoutMarkers();
                return;
            }
            recover(power);
        }
        if (random.nextInt(2) == 0) {
            turn();
            truncate();
        }
        world.stop();
        beforeTruncation = null;
        stopped = true;
        recover(false);
    }

    private void generateConfig() {
        LogConfig config = LogConfig.DEFAULT.withSegmentBytes(700 + random.nextInt(3_000))
                .withIndexIntervalBytes(50 + random.nextInt(400))
                .withFlushesAcknowledged(random.nextInt(2) == 0)
                .withFlush(random.nextInt(3) == 0 ? 1 + random.nextInt(30) : Long.MAX_VALUE, Long.MAX_VALUE);
        world.config = config.withRetention(-1, random.nextInt(4) == 0 ? 4_000 : -1);
    }

    private void live() {
        if (random.nextInt(2) == 0) {
            disk.killAfter(1 + random.nextInt(60), random);
        }
        int steps = 5 + random.nextInt(60);
        try {
            for (int i = 0; i < steps; i++) {
                step();
                if (random.nextInt(3) > 0) {
                    turn();
                }
            }
        } catch (RuntimeException e) {
            if (!killed.isInstance(e)) {
                throw e;
            }
            totals.killedInTurn++;
        }
    }

    private void turn() {
        world.turn();
        written.addAll(queued);
        queued.clear();
        durableEnd = Math.max(durableEnd, log.flushedEndOffset());
        if (log.isAppendable()) {
            beforeTruncation = null;
        }
    }

    private void step() {
        switch (random.nextInt(12)) {
            case 0 -> {
                turn();
                truncate();
            }
            case 1 -> log.requestFlush();
            case 2 -> {
                turn();
                log.highWatermark(log.flushedEndOffset());
                if (random.nextInt(3) == 0) {
                    log.deleteRecordsBefore(log.logStartOffset()
                            + random.nextInt((int) (log.highWatermark() - log.logStartOffset()) + 1),
                            DeletionCause.DELETE_RECORDS);
                    totals.startsMoved++;
                } else {
                    log.applyRetention();
                }
            }
            case 3 -> {
                turn();
                world.directory.checkpoint(failure -> {});
            }
            default -> append();
        }
    }

    private void truncate() {
        if (written.isEmpty()) {
            return;
        }
        Written at = written.get(Math.max(0, written.size() - 1 - random.nextInt(8)));
        long offset = at.read.baseOffset();
        if (offset < log.logStartOffset() || !log.isAppendable()) {
            return;
        }
        beforeTruncation = new ArrayList<>(written);
        written.removeIf(batch -> batch.read.baseOffset() >= offset);
        durableEnd = Math.min(durableEnd, offset);
        epoch++;
        totals.truncations++;
        log.truncateTo(offset);
        sequencesFrom(written);
    }

    private void append() {
        if (!log.isAppendable()) {
            return;
        }
        int records = 1 + random.nextInt(5);
        Batches batch = Batches.at(world.nowMs + random.nextInt(1_000));
        long producer = -1;
        int sequence = 0;
        if (random.nextInt(2) == 0) {
            producer = 100 + random.nextInt(3);
            sequence = sequences.getOrDefault(producer, 0);
            batch.producer(producer, 0, sequence);
        }
        world.nowMs += 10;
        UnsafeBuffer bytes = batch.records(records, random.nextInt(random.nextInt(8) == 0 ? 600 : 60));
        AppendResult result = LogWorld.append(log, bytes, epoch);
        if (result.status() == AppendStatus.RECORD_LIST_TOO_LARGE) {
            return;
        }
        assertEquals(AppendStatus.APPENDED, result.status());
        RecordBatch appended = new RecordBatch().wrap(bytes, 0);
        queued.add(new Written(new Read(result.baseOffset(), result.lastOffset(), epoch, appended.maxTimestamp(),
                appended.crc()), producer, sequence + records - 1));
        if (producer >= 0) {
            sequences.put(producer, sequence + records);
        }
        totals.batches++;
    }

    private void crash(boolean power) {
        if (power) {
            disk.cutPower(random);
            totals.powerCuts++;
        } else {
            disk.kill();
            totals.kills++;
        }
    }

    /** Cuts the power while the next process recovers. */
    private void cutWhileRecovering() {
        disk.killAfter(1 + random.nextInt(10), random);
        try {
            world.start();
            world.load();
        } catch (RuntimeException e) {
            if (!killed.isInstance(e)) {
                throw e;
            }
            totals.cutWhileRecovering++;
        }
        disk.cutPower(random);
    }

    /** Truncates or deletes a checkpoint, an index or a snapshot. */
    private void corruptHelperFile() {
        List<String> helpers = new ArrayList<>(List.of(checkpoint));
        for (DirectoryEntry entry : world.disk.list(DIRECTORY)) {
            // After old segments are deleted, only a snapshot has the state of their producers.
            boolean irreplaceable = entry.name().endsWith(LogFileNames.SNAPSHOT) && log.logStartOffset() > 0;
            if (!irreplaceable && HELPERS.stream().anyMatch(entry.name()::endsWith)) {
                helpers.add(LogWorld.PARTITION + "/" + entry.name());
            }
        }
        String path = LogWorld.PATH + "/" + helpers.get(random.nextInt(helpers.size()));
        if (world.disk.exists(path)) {
            // In Kafka's format, an index that was truncated between two entries looks valid.
            if (!path.endsWith("index")) {
                DiskFile file = world.disk.open(path, OpenMode.READ_WRITE);
                file.truncate(random.nextInt((int) file.size() + 1));
                file.close();
            }
            if (path.endsWith("index") || random.nextInt(2) == 0) {
                world.disk.delete(path);
            }
            totals.helpersCorrupt++;
        }
    }

    /**
     * Without durability markers, a gap from a power cut can look like a compaction gap. Still, no batch may be
     * deleted.
     */
    private void recoverWithoutMarkers() {
        MARKERS.forEach(marker -> SmallFiles.deleteIfExists(world.disk, LogWorld.PATH + "/" + marker));
        Set<StoredBatches.Stored> stored = StoredBatches.in(world.disk, DIRECTORY);
        world.start();
        log = world.load();
        assertNotNull(log, () -> "recovery failed: " + world.recovery.failure());
        checkNothingDeleted(stored);
    }

    private void checkNothingDeleted(Set<StoredBatches.Stored> before) {
        Set<StoredBatches.Stored> after = StoredBatches.in(world.disk, DIRECTORY);
        for (StoredBatches.Stored batch : before) {
            assertTrue(batch.lastOffset() < log.logStartOffset() || after.contains(batch),
                    () -> "recovery has deleted " + batch + "; the log begins at " + log.logStartOffset());
        }
    }

    private void recover(boolean power) {
        if (!stopped && random.nextInt(3) == 0) {
            corruptHelperFile();
        }
        Set<StoredBatches.Stored> stored = StoredBatches.in(world.disk, DIRECTORY);
        world.start();
        assertEquals(stopped, world.directory.stoppedCleanly());
        log = world.load();
        assertNotNull(log, () -> "recovery failed: " + world.recovery.failure());
        checkNothingDeleted(stored);
        world.beginRun();
        if (log.topicId().isZero()) {
            // A broker sets the id when it has the metadata of the topic.
            log.rememberTopicId(LogWorld.TOPIC_ID);
        }
        List<Read> found = LogWorld.readAll(log, log.logStartOffset(), 1 + random.nextInt(2_000));
        if (found.isEmpty() && log.logStartOffset() == log.logEndOffset() && log.logEndOffset() >= durableEnd) {
            written.removeIf(batch -> batch.read.lastOffset() >= log.logEndOffset());
        } else {
            compare(found, power);
        }
        queued.clear();
        beforeTruncation = null;
        durableEnd = Math.min(durableEnd, log.logEndOffset());
        epoch++;
        sequencesFrom(written);
        checkLookups();
        checkProducers();
        checkAgain(found);
    }

    /** The recovered records must be a prefix of the written ones, and must include all durable records. */
    private void compare(List<Read> found, boolean power) {
        List<Written> all = new ArrayList<>(written);
        all.addAll(queued);
        List<Written> expected = matching(found, all) ? all : beforeTruncation;
        assertTrue(expected != null && matching(found, expected),
                () -> "found " + found + " where " + all + " was written");
        long end = log.logEndOffset();
        if (power) {
            assertTrue(end >= durableEnd, () -> "durable up to " + durableEnd + ", recovered up to " + end);
            if (end < endOf(written)) {
                totals.tornTails++;
            }
        } else if (beforeTruncation == null) {
            assertTrue(end >= endOf(written), () -> "written up to " + endOf(written) + ", recovered up to " + end);
        }
        written = new ArrayList<>(expected);
        written.removeIf(batch -> batch.read.lastOffset() >= end);
    }

    private static long endOf(List<Written> batches) {
        return batches.isEmpty() ? 0 : batches.getLast().read.lastOffset() + 1;
    }

    private boolean matching(List<Read> found, List<Written> expected) {
        int at = 0;
        while (at < expected.size() && expected.get(at).read.lastOffset() < log.logStartOffset()) {
            at++;
        }
        if (at + found.size() > expected.size()) {
            return false;
        }
        for (int i = 0; i < found.size(); i++) {
            if (!found.get(i).equals(expected.get(at + i).read)) {
                return false;
            }
        }
        return true;
    }

    private void sequencesFrom(List<Written> batches) {
        sequences.clear();
        for (Written batch : batches) {
            if (batch.producerId >= 0) {
                sequences.put(batch.producerId, batch.lastSequence + 1);
            }
        }
    }

    private void checkLookups() {
        long latest = Long.MIN_VALUE;
        for (Written batch : written) {
            Read read = batch.read;
            if (read.lastOffset() < log.logStartOffset()) {
                continue;
            }
            BatchPosition at = log.lookup().batchAt(read.lastOffset());
            assertEquals(read.baseOffset(), at.baseOffset());
            assertEquals(read.maxTimestampMs(), at.maxTimestampMs());
            if (read.maxTimestampMs() > latest) {
                latest = read.maxTimestampMs();
                assertEquals(read.baseOffset(), log.lookup().batchByTimestamp(latest, 0).baseOffset(), "timestamp "
                        + latest);
            }
            boolean deletedBefore = checkpoint.equals(LogFileNames.LOG_STARTS)
                    && read.lastOffset() < log.leaderEpochs().earliest().startOffset();
            assertEquals(deletedBefore ? -1 : read.epoch(), log.leaderEpochs().epochOf(read.lastOffset()));
        }
    }

    private void checkProducers() {
        for (long producer = 100; producer < 103; producer++) {
            ProducerEntry entry = log.producers().entry(producer);
            int expected = sequences.getOrDefault(producer, 0) - 1;
            boolean seen = written.stream().anyMatch(batch -> batch.read.baseOffset() >= log.logStartOffset());
            if (entry != null || seen && firstKept(producer)) {
                assertEquals(expected, entry == null ? -1 : entry.lastSequence(), "producer " + producer);
            }
        }
    }

    /**
     * Whether the producer's last batch is still in the log. Recovery may drop producers before the log start offset.
     */
    private boolean firstKept(long producer) {
        long last = -1;
        for (Written batch : written) {
            if (batch.producerId == producer) {
                last = batch.read.baseOffset();
            }
        }
        return last >= log.logStartOffset();
    }

    /** Checks that a second recovery has the same result. */
    private void checkAgain(List<Read> found) {
        disk.kill();
        world.start();
        log = world.load();
        assertNotNull(log, () -> "second recovery failed: " + world.recovery.failure());
        assertEquals(found, LogWorld.readAll(log, log.logStartOffset(), 5_000));
    }
}
