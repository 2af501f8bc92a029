package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogInternals;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.compaction.CompactedLog;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.OffsetCheckpoint;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery distinguishes the gaps of compaction from a segment that a power cut has removed. */
class LostSegmentTest {

    private final MemoryDisk disk = new MemoryDisk();
    private CompactedLog compacted;

    @BeforeEach
    void aBrokerIsRegistered() {
        compacted = CompactedLog.on(disk, 1_000_000);
        beginRun();
    }

    private void beginRun() {
        compacted.world.directory.beginRun(new Uuid(1, 1), null, false, () -> {});
        compacted.turns(3);
    }

    @Test
    void aSegmentLostInAPowerCutEndsTheLog() {
        fourSegments();
        long lost = baseOffset(1);
        cutPower();
        disk.delete(compacted.log.directory() + "/" + LogFileNames.file("", lost, LogFileNames.LOG).substring(1));
        compacted.restart();
        assertEquals(lost, compacted.log.logEndOffset());
        assertEquals(1, compacted.log.segmentCount());
    }

    /** Seed 32086: the replica returned to the ISR without its first records, and its followers later deleted them. */
    @Test
    void detectsTheLostFirstSegmentOfANeverFlushedLogWithoutCheckpoints() {
        fourSegments();
        cutPower();
        deleteAllButLaterSegments(LogFileNames.LOG);

        compacted.restart();

        assertEquals(0, compacted.log.logStartOffset());
        assertEquals(0, compacted.log.logEndOffset());
        assertTrue(disk.list(compacted.log.directory()).stream().anyMatch(entry -> entry.name().endsWith("-stray")),
                "the later segments must be quarantined");
    }

    /** Seed 487745859039: the rebuilt epochs started after the hole, which made the hole look like a deletion. */
    @Test
    void aLostFirstSegmentStaysMissingAfterTheLeaderEpochsAreRebuilt() {
        fourSegments();
        String directory = compacted.log.directory();
        compacted.world.stop();
        disk.delete(LogFileNames.file(directory, 0, LogFileNames.LOG));
        disk.delete(directory + "/" + LogFileNames.LEADER_EPOCHS);
        compacted.restart();
        compacted.turns(20);
        compacted.world.stop();

        compacted.restart();

        assertEquals(0, compacted.log.logStartOffset());
        assertTrue(compacted.log.corruption().has(0));
    }

    @Test
    void aProducerSnapshotShowsThatAPowerCutDidNotLoseTheFirstSegment() {
        fourSegments();
        long start = baseOffset(1);
        cutPower();
        deleteAllButLaterSegments(LogFileNames.LOG, LogFileNames.SNAPSHOT);

        compacted.restart();

        assertEquals(start, compacted.log.logStartOffset());
    }

    /** The CRC does not cover a base offset, and a clean startup reads only the last batch headers. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1_000})
    void aCorruptLastBaseOffsetIsDetectedWithoutCheckpoints(long wrongOffset) {
        fourSegments();
        compacted.put("last=v");
        long end = compacted.log.logEndOffset();
        Segment active = LogInternals.segments(compacted.log).active();
        int position = active.positionOf(end - 1);
        String path = active.file().path();
        compacted.world.stop();
        disk.put(path, ByteBuffer.wrap(disk.content(path)).putLong(position, wrongOffset).array());
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);

        compacted.restart();

        assertFalse(compacted.log.corruption().isEmpty(), "the log ends at " + compacted.log.logEndOffset());
    }

    /** Empties the checkpoints. The log keeps its topic id, and files with these suffixes after its first segment. */
    private void deleteAllButLaterSegments(String... suffixes) {
        String directory = compacted.log.directory();
        for (DirectoryEntry entry : disk.list(directory)) {
            String name = entry.name();
            boolean isKept = LogFileNames.offsetOf(name) > 0 && Stream.of(suffixes).anyMatch(name::endsWith);
            if (!isKept && !name.equals(LogFileNames.PARTITION_METADATA)) {
                disk.delete(directory + "/" + name);
            }
        }
        disk.put(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS, new byte[0]);
        disk.put(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS, new byte[0]);
    }

    @Test
    void compactionGapsAreNotLostSegments() {
        String all = compactWithGaps();
        long end = compacted.log.logEndOffset();
        cutPower();
        compacted.restart();
        assertEquals(end, compacted.log.logEndOffset());
        assertEquals(all, compacted.all().toString());
    }

    /** Seed 801110343208: the checkpoint was readable, so every gap counted as being above the recovery point. */
    @Test
    void compactionGapsSurviveAPowerCutWhileTheRecoveryPointIsUnknown() {
        String all = compactWithGaps();
        cutPower();
        disk.put(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS,
                OffsetCheckpoint.encodeWithoutChecksum(new TreeMap<>()));
        compacted.restart();
        assertEquals(all, compacted.all().toString());
    }

    /** Compacts a log so that it has a gap between segments, and returns its records. */
    private String compactWithGaps() {
        compacted.put("a=1");
        compacted.roll();
        compacted.put("a=2");
        fourSegments();
        compacted.clean();
        assertTrue(gaps() > 0, "there is no gap between segments");
        return compacted.all().toString();
    }

    @Test
    void aFollowersSegmentStartsAtItsLogEndDespiteAnOffsetGap() {
        follow(0, 500);
        follow(40, 500);
        assertEquals(2, compacted.log.segmentCount());
        cutPower();
        compacted.restart();
        assertEquals(41, compacted.log.logEndOffset());
        assertEquals(1, baseOffset(1));
    }

    @Test
    void aGapLargerThanASegmentIsNoLoss() {
        long far = 2L + Integer.MAX_VALUE;
        follow(0, 10);
        follow(far, 10);
        assertEquals(far, baseOffset(1));
        cutPower();
        compacted.restart();
        assertEquals(far + 1, compacted.log.logEndOffset());
    }

    @Test
    void withoutARebootAGapIsNoLostSegment() {
        fourSegments();
        long gap = baseOffset(1);
        long end = compacted.log.logEndOffset();
        disk.kill();
        disk.delete(compacted.log.directory() + "/" + LogFileNames.file("", gap, LogFileNames.LOG).substring(1));
        compacted.restart();
        assertEquals(end, compacted.log.logEndOffset());
    }

    @Test
    void detectsALostSegmentAfterAFailedFlush() {
        fourSegments();
        long lost = baseOffset(2);
        disk.failFlushes = true;
        compacted.log.requestFlush();
        compacted.turns(2);
        cutPower();
        disk.delete(compacted.log.directory() + "/" + LogFileNames.file("", lost, LogFileNames.LOG).substring(1));
        compacted.restart();
        assertEquals(lost, compacted.log.logEndOffset());
    }

    /** Without recovery points, a lost segment looks like a compaction gap. */
    @Test
    void aFutureLogIsTruncatedAtItsFirstGapAfterAPowerCut() {
        fourSegments();
        long lost = baseOffset(1);
        cutPower();
        disk.delete(compacted.log.directory() + "/" + LogFileNames.file("", lost, LogFileNames.LOG).substring(1));
        disk.delete(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS);
        disk.rename(compacted.log.directory(), compacted.log.directory() + "." + "0".repeat(32)
                + LogFileNames.FUTURE_DIRECTORY);
        compacted.restart();
        assertEquals(LogKind.COPY, compacted.log.kind());
        assertEquals(lost, compacted.log.logEndOffset());
    }

    private void fourSegments() {
        for (int i = 0; i < 3; i++) {
            compacted.put("k" + i + "=v");
            compacted.roll();
        }
    }

    private void follow(long baseOffset, int valueBytes) {
        compacted.log.allowGapsBelow(baseOffset);
        compacted.turns(3);
        UnsafeBuffer batch = Batches.at(compacted.world.nowMs).offset(baseOffset, 1).records(1, valueBytes);
        compacted.log.appendAsFollower(batch, 0, batch.capacity());
        compacted.turns(3);
        compacted.log.requestFlush();
        compacted.turns(3);
    }

    /** Cuts the power. All records are flushed, so none is lost. */
    private void cutPower() {
        disk.cutPower(new SeededRandom(1));
    }

    private long baseOffset(int segment) {
        return LogInternals.segments(compacted.log).get(segment).baseOffset();
    }

    private int gaps() {
        int gaps = 0;
        SegmentList segments = LogInternals.segments(compacted.log);
        for (int number = 1; number < segments.size(); number++) {
            long end = segments.get(number - 1).readNextOffset();
            gaps += end >= 0 && end < segments.get(number).baseOffset() ? 1 : 0;
        }
        return gaps;
    }
}
