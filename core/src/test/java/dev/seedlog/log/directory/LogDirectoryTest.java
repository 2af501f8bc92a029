package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.repair.RangeRepair;
import dev.seedlog.record.RecordBatch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class LogDirectoryTest {

    private static final String LOG = LogWorld.PATH + "/orders-0/00000000000000000000.log";

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk);

    private PartitionLog written(int batches) {
        return written(batches, 50);
    }

    private PartitionLog written(int batches, int firstValueBytes) {
        world.config = LogConfig.DEFAULT.withIndexIntervalBytes(100);
        world.start();
        PartitionLog log = world.create();
        for (int i = 0; i < batches; i++) {
            int valueBytes = i == 0 ? firstValueBytes : 50;
            LogWorld.append(log, Batches.at(1_000 + i).producer(5, 0, i * 2).records(2, valueBytes), 1);
            world.turn();
        }
        return log;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aCleanStopKeepsTheLastFiveBatchesOfAProducer() {
        written(8);
        world.stop();
        lastFiveOfEightAreKnownAgain();
    }

    /** Seed 20261226209528: the producer sent a rejected retry again in a new session, as a duplicate. */
    @Test
    void recoversAProducersLastFiveBatchesDespiteEarlierCorruptionInTheSegment() {
        written(8);
        world.stop();
        byte[] corrupted = disk.content(LOG);
        int batchBytes = corrupted.length / 8;
        Arrays.fill(corrupted, 0, 30, (byte) 0);
        Arrays.fill(corrupted, 2 * batchBytes, 2 * batchBytes + 30, (byte) 0);
        disk.put(LOG, corrupted);
        lastFiveOfEightAreKnownAgain();
    }

    /**
     * Retention deletes the producer's batches. Then only the snapshot at the first remaining segment has its state.
     */
    @Test
    void recoversProducersWhoseRecordsWereDeleted() {
        for (int turns = 0; turns < 12; turns++) {
            MemoryDisk ownDisk = new MemoryDisk();
            LogWorld node = LogWorld.on(ownDisk);
            node.config = LogConfig.DEFAULT.withRetention(60_000, -1);
            PartitionLog log = node.start().create();
            LogWorld.append(log, Batches.at(1_000).producer(5, 0, 0).records(2, 50), 1);
            node.turn();
            for (int life = 0; life < 2; life++) {
                log.highWatermark(2);
                log.applyRetention();
                node.turns(turns);
                ownDisk.kill();
                log = node.start().load();
            }
            assertTrue(log.logStartOffset() == 2 || turns < 2, "nothing went in " + turns + " turns");
            assertEquals(AppendStatus.DUPLICATE,
                    LogWorld.append(log, Batches.at(1_000).producer(5, 0, 0).records(2, 50), 2).status(),
                    "killed twice, " + turns + " turns after retention");
        }
    }

    private void corruptFirstSegment() {
        byte[] corrupted = disk.content(LOG);
        corrupted[8] ^= 0x40;
        disk.put(LOG, corrupted);
    }

    private void lastFiveOfEightAreKnownAgain() {
        world.start();
        PartitionLog log = world.load();
        for (int batch = 3; batch < 8; batch++) {
            AppendResult again = LogWorld.append(log, Batches.at(1_000).producer(5, 0, batch * 2).records(2, 50), 2);
            assertEquals(new AppendResult(AppendStatus.DUPLICATE, batch * 2L, batch * 2L + 1, 1_001 + batch), again);
        }
        assertEquals(AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER,
                LogWorld.append(log, Batches.at(1_000).producer(5, 0, 4).records(2, 50), 2).status());
        assertEquals(AppendStatus.APPENDED,
                LogWorld.append(log, Batches.at(1_000).producer(5, 0, 16).records(2, 50), 2).status());
    }

    @Test
    void rebuildsProducerStateDespiteCorruptBatches() {
        world.faults = "log.roll"::equals;
        written(8);
        world.stop();
        for (int offset = 2; offset <= 16; offset += 2) {
            String snapshot = LogFileNames.file(LogWorld.PATH + "/orders-0", offset, ".snapshot");
            if (disk.exists(snapshot)) {
                disk.delete(snapshot);
            }
        }
        corruptFirstSegment();
        world.start();
        PartitionLog log = world.load();
        assertFalse(RangeRepair.ofFirstRange(log).canOverwrite(), "the producer state lacks the batch");
        assertEquals(AppendStatus.DUPLICATE,
                LogWorld.append(log, Batches.at(1_000).producer(5, 0, 14).records(2, 50), 2).status());
    }

    @Test
    void aDirectoryIsFormattedOnceAndThenBelongsToItsNode() {
        world.start();
        MetaProperties formatted = DirectoryIdentity.read(disk, LogWorld.PATH);
        assertEquals("cluster", formatted.clusterId());
        disk.kill();
        disk.put(LogWorld.PATH + "/meta.properties",
                bytes("#made by hand\nversion=1\nnode.id=2\ncluster.id=cluster\n"));
        assertTrue(assertThrows(IllegalStateException.class, world::start).getMessage().contains("node 2"));
        disk.put(LogWorld.PATH + "/meta.properties", bytes("version=1\nnode.id=1\ncluster.id=other\n"));
        assertTrue(assertThrows(IllegalStateException.class, world::start).getMessage().contains("cluster other"));
        disk.put(LogWorld.PATH + "/meta.properties", bytes("version=7\n"));
        assertTrue(assertThrows(CorruptFileException.class, world::start).getMessage().contains("meta.properties"));
        disk.put(LogWorld.PATH + "/meta.properties", bytes("broker.id=1\n"));
        world.start();
        assertNotNull(DirectoryIdentity.read(disk, LogWorld.PATH).directoryId(), "a file of version 0 is completed");
    }

    @Test
    void twoProcessesCannotUseOneDirectory() {
        world.start();
        LogWorld second = LogWorld.on(disk);
        assertTrue(assertThrows(IllegalStateException.class, second::start).getMessage().contains("another process"));
    }

    @Test
    void theCleanShutdownMarkerIsDeletedBeforeTheFirstAppend() {
        written(3);
        world.stop();
        assertTrue(disk.exists(LogWorld.PATH + "/.kafka_cleanshutdown"));
        world.start();
        assertFalse(disk.exists(LogWorld.PATH + "/.kafka_cleanshutdown"));
        assertTrue(world.directory.stoppedCleanly());
        assertEquals(List.of(LogWorld.PARTITION), world.directory.partitions());
        PartitionLog log = world.load();
        assertEquals(6, log.logEndOffset());
        assertEquals(6, log.flushedEndOffset());
        assertEquals(LogWorld.TOPIC_ID, log.topicId());
    }

    @Test
    void aStopWithALogThatWasNeverLoadedIsNotMarkedClean() {
        written(3);
        world.stop();
        world.start();
        world.stop();
        assertFalse(disk.exists(LogWorld.PATH + "/.kafka_cleanshutdown"));
    }

    @Test
    void restartsOnAFullDiskDoNotAccumulateQuarantineCopies() {
        String directory = written(5).directory();
        disk.kill();
        String segment = LogFileNames.file(directory, 0, LogFileNames.LOG);
        byte[] corrupted = disk.content(segment).clone();
        corrupted[corrupted.length / 2] ^= 1;
        disk.put(segment, corrupted);
        for (int start = 0; start < 3; start++) {
            world.start();
            disk.failure = DiskException.Kind.NO_SPACE;
            // The copy is created, but its bytes do not fit.
            disk.operationsUntilFailure = start == 0 ? 1 : 2;
            assertNull(world.load());
            disk.kill();
            assertEquals(1,
                    disk.list(directory).stream().filter(file -> file.name().contains("after-corruption")).count());
        }
        world.start();
        assertNotNull(world.load());
    }

    @Test
    void aFullDiskTakesTheDirectoryOfflineAndLosesNothingAcknowledged() {
        PartitionLog log = written(5);
        LogWorld.append(log, Batches.at(9).producer(5, 0, 10).records(2, 50), 1);
        disk.failure = DiskException.Kind.NO_SPACE;
        disk.bytesOfFailingWrite = 40;
        disk.operationsUntilFailure = 0;
        world.turn();
        assertEquals(10, log.logEndOffset());
        assertNotNull(world.offline);
        assertThrows(LogDirectoryOffline.class, () -> log.read(0, 100, true, 10));
        disk.kill();
        world.start();
        assertEquals(10, world.load().logEndOffset());
    }

    @Test
    void aFailedFlushTakesTheDirectoryOfflineAndIsNotRetried() {
        PartitionLog log = written(5);
        disk.failFlushes = true;
        log.requestFlush();
        world.turn();
        assertNotNull(world.offline);
        disk.failFlushes = false;
        log.requestFlush();
        world.turns(3);
        assertEquals(0, log.flushedEndOffset(), "a failed flush is not retried");
        assertThrows(LogDirectoryOffline.class,
                () -> LogWorld.append(log, Batches.at(1).records(1, 1), 1));
    }

    @Test
    void aReadThatFailsTakesTheDirectoryOffline() {
        PartitionLog log = written(5);
        disk.failReads = true;
        assertThrows(LogDirectoryOffline.class, () -> log.read(3, 100, true, 10));
        assertNotNull(world.offline);
    }

    @Test
    void rebuildsCorruptIndexesSnapshotsAndCheckpoints() {
        written(40);
        world.stop();
        for (Map.Entry<String, byte[]> file : new TreeMap<>(disk.all(LogWorld.PATH)).entrySet()) {
            String name = file.getKey();
            if (!name.endsWith(".log") && !name.endsWith("meta.properties") && !name.endsWith(".lock")
                    && !name.endsWith("partition.metadata") && !name.endsWith("cleanshutdown")) {
                byte[] corrupted = file.getValue().clone();
                for (int i = 0; i < corrupted.length; i++) {
                    corrupted[i] ^= (byte) 0xA5;
                }
                disk.put(name, corrupted);
            }
        }
        world.start();
        PartitionLog log = world.load();
        assertNotNull(log, () -> "not loaded: " + world.recovery.failure());
        assertEquals(40, LogWorld.readAll(log, 0, 500).size());
        assertEquals(79, log.producers().entry(5).lastSequence());
        assertEquals(1, log.leaderEpochs().latestEpoch());
        assertEquals(60, log.lookup().batchByTimestamp(1_031, 0).baseOffset());
    }

    @Test
    void reportsAndKeepsSegmentsWithCorruptFlushedRecords() {
        PartitionLog log = written(10);
        log.requestFlush();
        world.turns(5);
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        byte[] corrupted = disk.content(LOG);
        corrupted[corrupted.length / 2] ^= 1;
        disk.put(LOG, corrupted);
        world.start();
        PartitionLog loaded = world.load();
        assertEquals(1, loaded.corruption().all().size());
        assertEquals(20, loaded.logEndOffset());
        assertEquals(corrupted.length, disk.content(LOG).length);
        assertNull(world.offline, "the other logs of the directory can be used");
    }

    /** Seed 20261227000656: recovery resumed inside the first batch, and truncated the rest of it as a torn end. */
    @Test
    void recoveryDoesNotResumeAtABatchEmbeddedInACorruptBatch() {
        written(2, 500).requestFlush();
        world.turns(5);
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        byte[] corrupted = disk.content(LOG);
        int second = RecordBatch.LENGTH_PREFIX_BYTES + ByteBuffer.wrap(corrupted).getInt(Long.BYTES);
        System.arraycopy(corrupted, second, corrupted, 100, corrupted.length - second);
        Arrays.fill(corrupted, second, corrupted.length, (byte) 0);
        disk.put(LOG, corrupted);
        PartitionLog loaded = world.start().load();
        assertEquals(4, loaded.logEndOffset());
        assertEquals(RecordBatch.HEADER_SIZE_BYTES, loaded.sizeBytes(), "an empty batch replaces both batches");
    }

    @Test
    void truncatesATornTail() {
        written(10);
        disk.kill();
        byte[] whole = disk.content(LOG);
        disk.put(LOG, Arrays.copyOf(whole, whole.length - 7));
        world.start();
        PartitionLog log = world.load();
        assertEquals(18, log.logEndOffset());
        assertEquals(9, LogWorld.readAll(log, 0, 500).size());
    }

    private PartitionLog recovered(UnsafeBuffer... batches) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (UnsafeBuffer batch : batches) {
            file.writeBytes(batch.byteArray());
        }
        disk.put(LOG, file.toByteArray());
        world.start();
        return world.load();
    }

    @Test
    void theLogEndsWhereTheLeaderEpochDecreases() {
        PartitionLog log = recovered(Batches.at(1).offset(0, 4).records(2, 5), Batches.at(2).offset(2, 6).records(2, 5),
                Batches.at(3).offset(4, 5).records(2, 5), Batches.at(4).offset(6, 6).records(2, 5));
        assertEquals(4, log.logEndOffset());
        assertEquals(6, log.leaderEpochs().latestEpoch());
    }

    @Test
    void truncationKeepsCommittedRecordsWithoutACleanerCheckpoint() {
        PartitionLog log = written(5);
        log.highWatermark(4);
        world.nowMs += 10_000;
        world.turns(5);
        disk.kill();
        disk.delete(LogWorld.PATH + "/" + LogFileNames.CLEANER_OFFSETS);
        world.config = LogConfig.DEFAULT.withCleanupPolicy(false, true);
        world.start();
        PartitionLog again = world.load();
        again.truncateTo(4);
        world.turns(5);
        assertEquals(4, again.logEndOffset());
        assertEquals(2, LogWorld.readAll(again, 0, 5_000).size());
    }

    @Test
    void offsetsMayBeMissingBetweenValidBatches() {
        UnsafeBuffer first = Batches.at(1).offset(0, 4).records(2, 5);
        UnsafeBuffer behindAGap = Batches.at(2).offset(3, 4).records(2, 5);
        assertEquals(5, recovered(first, behindAGap).logEndOffset());
    }

    @Test
    void quarantinesSegmentsThatFollowAGapAfterAPowerCut() {
        world.start().beginRun();
        disk.cutPower(new SeededRandom(1));
        disk.put(LogWorld.PATH + "/orders-0/00000000000000000003.log",
                Batches.at(2).offset(3, 4).records(2, 5).byteArray());
        disk.put(LogWorld.PATH + "/orders-0/00000000000000000005.log",
                Batches.at(2).offset(5, 4).records(2, 5).byteArray());
        PartitionLog log = recovered(Batches.at(1).offset(0, 4).records(2, 5));
        assertEquals(2, log.logEndOffset());
        assertEquals(1, log.segmentCount());
        assertEquals(List.of("00000000000000000003.log.after-corruption", "00000000000000000005.log.after-corruption"),
                disk.list(log.directory()).stream().map(DirectoryEntry::name).filter(name -> name.endsWith("-stray"))
                        .map(name -> name.replaceAll("-\\d+-[0-9a-f]{16}-stray", "")).toList());
    }

    private boolean hasDeleted() {
        return disk.list(LogWorld.PATH).stream().anyMatch(entry -> entry.name().endsWith("-delete"));
    }

    @Test
    void deletesTheFilesOfAPartitionAfterADelay() {
        PartitionLog log = written(3);
        world.directory.delete(log);
        assertFalse(disk.exists(LogWorld.PATH + "/orders-0"));
        assertTrue(hasDeleted());
        world.nowMs += log.config().fileDeleteDelayMs();
        world.turn();
        assertTrue(hasDeleted(), "a power cut could still undo the rename, with half of the log");
        world.turn();
        world.nowMs++;
        world.turn();
        assertFalse(hasDeleted());
    }

    @Test
    void finishesAnInterruptedPartitionDeletionOnceTheRenameIsDurable() {
        PartitionLog log = written(3);
        world.directory.delete(log);
        disk.kill();
        new LogDirectory(world.env, LogWorld.PATH, 2, world).open(new DirectoryIdentity("cluster", 1, new Uuid(3, 4)));
        assertTrue(hasDeleted());
        disk.complete();
        assertFalse(hasDeleted());
    }

    @Test
    void flushesOfADeletedPartitionDoNotAffectARecreatedOne() {
        for (int turnsBefore = 0; turnsBefore < 6; turnsBefore++) {
            disk.kill();
            world.config = LogConfig.DEFAULT.withFlush(1, Long.MAX_VALUE).withSegmentBytes(200);
            world.start();
            PartitionLog log = world.create();
            LogWorld.append(log, Batches.at(1_000).producer(5, 0, 0).records(2, 50), 1);
            world.directory.turnWrites().writeAll();
            // The flushes of two segments and of their checkpoints are pending, in every possible state.
            LogWorld.append(log, Batches.at(1_000).producer(5, 0, 2).records(2, 50), 2);
            world.directory.turnWrites().writeAll();
            for (int i = 0; i < turnsBefore; i++) {
                disk.complete();
            }
            world.directory.delete(log);
            PartitionLog next = world.directory.create(LogWorld.PARTITION, new Uuid(8, 8), world.config, world);
            world.turns(10);
            assertNull(world.offline, "after " + turnsBefore + " turns");
            assertEquals(0, next.logEndOffset());
            assertFalse(disk.exists(LogWorld.PATH + "/orders-0/00000000000000000002.snapshot"));
            world.directory.delete(next);
            world.turns(10);
        }
    }

    @Test
    void recoveryCleansUpLeftoverCompactionFiles() {
        written(10);
        world.stop();
        byte[] whole = disk.content(LOG);
        disk.put(LOG + ".swap", Arrays.copyOf(whole, whole.length));
        disk.put(LogWorld.PATH + "/orders-0/00000000000000000007.log.cleaned", new byte[30]);
        disk.put(LogWorld.PATH + "/orders-0/00000000000000000009.log.deleted", new byte[30]);
        world.config = LogConfig.DEFAULT.withCleanupPolicy(false, true);
        world.start();
        PartitionLog log = world.load();
        assertEquals(10, LogWorld.readAll(log, 0, 500).size());
        assertFalse(disk.list(LogWorld.PATH + "/orders-0").stream().anyMatch(entry -> entry.name().endsWith(".swap")
                || entry.name().endsWith(".cleaned") || entry.name().endsWith(".deleted")));
    }
}
