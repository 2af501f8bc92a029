package dev.seedlog.log.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Faults;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.SegmentRewrites;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.producer.ProducerSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fills holes in a log of eight segments with four batches each, and compares the result with the original log. The
 * test plays the leader. Transactions and leader epochs start and end before, within and after each hole.
 */
class HoleRepairTest {

    private static final String LOG = LogWorld.PATH + "/orders-0";
    /** One batch per word: Transactional, Idempotent, Abort or Commit, followed by the producer id. */
    private static final String HISTORY = """
            I1 T2 T3 I1   T4 T5 T6 A3   A4 T7 A7 T8   C5 I9 T10 T11
            I1 A8 T12 C11   A6 I13 T14 I1   A12 T15 I1 A2   I1 A14 T16 C15""";
    private static final int SEGMENT_BATCHES = 4;
    private static final int EPOCH_BATCHES = 5;
    private static final int END = 32;

    private final List<UnsafeBuffer> leader = new ArrayList<>();
    private MemoryDisk disk;
    private LogWorld world;
    private PartitionLog log;
    private String original;

    private void write() {
        disk = new MemoryDisk();
        world = LogWorld.on(disk).start().beginRun();
        log = world.create();
        leader.clear();
        for (String word : HISTORY.split("\\s+")) {
            int offset = leader.size();
            Batches batch = Batches.at(offset).offset(offset, offset / EPOCH_BATCHES)
                    .producer(Long.parseLong(word.substring(1)), 0, offset);
            leader.add(switch (word.charAt(0)) {
                case 'I' -> batch.records(1, 20);
                case 'T' -> batch.transactional().records(1, 20);
                default -> batch.transactional().marker(word.charAt(0) == 'C', 0);
            });
            if (offset % SEGMENT_BATCHES == 0) {
                log.storage().rollAt(offset);
            }
            log.appendAsFollower(leader.get(offset), 0, leader.get(offset).capacity());
            world.turns(5);
        }
        original = describe();
    }

    /** Everything that a leader derives from its log. */
    private String describe() {
        log.highWatermark(END);
        return LogWorld.readAll(log, log.logStartOffset(), 1_000) + "\n"
                + log.lookup().abortedTransactions(log.logStartOffset(), END) + "\n" + log.lastStableOffset() + "\n"
                + log.leaderEpochs().entries() + "\n"
                + HexFormat.of().formatHex(ProducerSnapshot.of(END, log.producers().entries()).bytes());
    }

    /**
     * Each word deletes (D) or empties (E) the segment at an offset, or cuts it (C) after the first batch. The later
     * snapshots and indexes are lost too, so recovery rebuilds them incorrectly, without the missing batches.
     */
    private void lose(String losses) {
        long startOffset = log.logStartOffset();
        world.stop();
        for (String word : losses.split(" ")) {
            int offset = Integer.parseInt(word.substring(1));
            String path = LogFileNames.file(LOG, offset, LogFileNames.LOG);
            switch (word.charAt(0)) {
                case 'D' -> disk.delete(path);
                case 'E' -> disk.put(path, new byte[0]);
                default -> disk.put(path, Arrays.copyOf(disk.content(path), leader.get(offset).capacity()));
            }
        }
        disk.all(LOG).keySet().stream().filter(path -> path.endsWith("index") || path.endsWith(LogFileNames.SNAPSHOT))
                .filter(path -> LogFileNames.offsetOf(path.substring(LOG.length() + 1)) > startOffset)
                .forEach(disk::delete);
        restart();
        world.stop();
        restart();
        assertFalse(log.corruption().isEmpty());
    }

    private void restart() {
        disk.kill();
        log = world.start().load();
        world.beginRun();
        log.corruption().removeMissingEnd();
    }

    private RangeRepair.FillProgress fetch(long leaderHighWatermark) {
        RangeRepair repair = RangeRepair.ofFirstRange(log);
        assertTrue(repair.canFill(), repair.range().toString());
        // The new segments get other boundaries than the lost segments had.
        world.faults = id -> id.equals("log.roll") && repair.fillOffset() % 3 == 0;
        RangeRepair.FillProgress progress;
        do {
            UnsafeBuffer batch = leader.get((int) repair.fillOffset());
            progress = repair.fill(new BufferSlice(batch, 0, batch.capacity()), leaderHighWatermark);
        } while (progress == RangeRepair.FillProgress.INCOMPLETE);
        world.faults = Faults.NONE;
        return progress;
    }

    private void runRepair(int maxTurns) {
        for (int turn = 0; turn < maxTurns && log.state().rewrites.isRunning(SegmentRewrites.Kind.REPAIR); turn++) {
            // The disk is slower than the event loop, so a step that did not wait for a flush would overtake the flush.
            for (int iteration = 0; iteration < 10; iteration++) {
                world.nowMs++;
                world.timers.expire();
            }
            world.turn();
        }
    }

    private void repairAll() {
        for (int holes = log.corruption().all().size(); holes > 0; holes--) {
            assertEquals(RangeRepair.FillProgress.FETCHED, fetch(END));
            runRepair(1_000);
        }
        world.turns(10);
    }

    private void assertOriginal() {
        assertEquals(List.of(), log.corruption().all());
        assertEquals(original, describe());
        assertNoLeftovers();
        disk.cutPower(new SeededRandom(1));
        restart();
        assertEquals(original, describe(), "after a power failure");
    }

    private void assertNoLeftovers() {
        assertEquals(List.of(), disk.all(LOG).keySet().stream()
                .filter(path -> path.endsWith(LogFileNames.TEMPORARY) || path.endsWith(LogFileNames.STRAY)).toList());
    }

    @Test
    void aCrashAtAnyDiskOperationLeavesAKnownHoleOrTheOriginalLog() {
        crashAtEachDiskOperation("D16 D20");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"D0", "D8 D12", "D24", "E12", "C20", "D4 D20", "E16 E20"})
    void everyKindOfHoleSurvivesACrashAtAnyDiskOperation(String losses) {
        crashAtEachDiskOperation(losses);
    }

    /** The last iteration completes without a crash. */
    private void crashAtEachDiskOperation(String losses) {
        boolean hasCrashed = true;
        for (int run = 0; hasCrashed; run++) {
            write();
            lose(losses);
            disk.killsAtFailure = true;
            disk.bytesOfFailingWrite = 30;
            disk.operationsUntilFailure(run / 3);
            try {
                repairAll();
                hasCrashed = false;
                disk.operationsUntilFailure(-1);
            } catch (MemoryDisk.Killed e) {
                // Each operation gets a kill, a kill followed by a power failure, and a power failure.
                if (run % 3 < 2) {
                    restart();
                }
                if (run % 3 > 0) {
                    disk.cutPower(new SeededRandom(run));
                    restart();
                }
                repairAll();
            }
            assertOriginal();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown", "truncation", "retention", "append"})
    void anotherOperationMayInterruptAnyStep(String operation) {
        boolean wasRunning = true;
        for (int turns = 0; wasRunning; turns++) {
            write();
            if (operation.equals("retention")) {
                deleteFirstSegments();
                String expected = describe();
                write();
                original = expected;
            }
            lose("E16 D20");
            if (operation.equals("append")) {
                truncateLastBatch();
            }
            fetch(END);
            runRepair(turns);
            wasRunning = log.state().rewrites.isRunning(SegmentRewrites.Kind.REPAIR);
            switch (operation) {
                case "shutdown" -> {
                    world.stop();
                    restart();
                }
                case "truncation" -> truncateLastBatch();
                case "retention" -> deleteFirstSegments();
                default -> assertEquals(END - 1, log.logEndOffset());
            }
            if (log.logEndOffset() < END) {
                log.appendAsFollower(leader.get(END - 1), 0, leader.get(END - 1).capacity());
                world.turn();
                log.requestFlush();
            }
            runRepair(1_000);
            repairAll();
            assertOriginal();
        }
    }

    private void truncateLastBatch() {
        log.truncateTo(END - 1);
        world.runForMs(20);
        disk.all(LOG).keySet().stream().filter(path -> path.endsWith(LogFileNames.STRAY)).forEach(disk::delete);
    }

    private void deleteFirstSegments() {
        log.deleteRecordsBefore(16, LogEvent.DeletionCause.DELETE_RECORDS);
        world.turns(20);
    }

    @Test
    void producersFromBeforeTheLogStartSurviveTheLossOfTheFirstSegment() {
        write();
        deleteFirstSegments();
        original = describe();
        lose("D16");
        repairAll();
        assertOriginal();
    }

    @Test
    void expiredProducersAfterTheHoleStayExpired() {
        write();
        lose("D12");
        log.expireProducers();
        world.nowMs += log.config().producerIdExpirationMs();
        log.expireProducers();
        repairAll();

        assertFalse(log.producers().isKnown(13));
        assertTrue(log.producers().isKnown(9));
    }

    /** The leader has another epoch, a gap, a batch that crosses the hole's end, or another batch after the hole. */
    @ParameterizedTest
    @CsvSource({"10, 10, 1, 1", "10, 11, 2, 1", "11, 11, 2, 2", "12, 12, 2, 1"})
    void aLeaderWithADifferentLogCannotFillTheHole(int offset, long baseOffset, int epoch, int records) {
        write();
        lose("D8");
        leader.set(offset, Batches.at(0).offset(baseOffset, epoch).records(records, 20));

        assertEquals(RangeRepair.FillProgress.UNAVAILABLE, fetch(END));
        assertNoLeftovers();
    }

    @Test
    void aRepairDoesNotAcknowledgeUncommittedRecords() {
        write();
        lose("D8");
        assertEquals(RangeRepair.FillProgress.UNAVAILABLE, fetch(12));
    }

    @Test
    void corruptionAfterTheHoleRequiresATruncation() {
        write();
        lose("D8");
        String path = LogFileNames.file(LOG, 20, LogFileNames.LOG);
        byte[] bytes = disk.content(path);
        bytes[bytes.length - 1] ^= 1;
        disk.put(path, bytes);
        repairAll();

        assertFalse(RangeRepair.ofFirstRange(log).canFill());
        assertNoLeftovers();
    }
}
