package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.base.TopicPartition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class OrderedOffsetsTest {

    private final OrderedOffsets offsets =
            new OrderedOffsets(new TopicPartition("orders", 0), RecoveredState.Offsets.EMPTY, () -> {});

    @BeforeEach
    void appendCommitAndFlush() {
        offsets.advanceEnd(10);
        offsets.setHighWatermark(8);
        offsets.advanceFlushedEnd(6);
        offsets.advanceRecoveryPoint(5);
        offsets.advanceCompactedBelow(4);
        offsets.advanceStart(3);
    }

    @Test
    void rejectsUpdatesThatViolateTheOffsetOrder() {
        assertViolates("log-end", () -> offsets.advanceEnd(9));
        assertViolates("log-start", () -> offsets.advanceStart(2));
        assertViolates("log-start", () -> offsets.advanceStart(9));
        assertViolates("log-high-watermark", () -> offsets.advanceHighWatermark(11));
        assertViolates("log-flushed-end", () -> offsets.advanceFlushedEnd(11));
        assertViolates("log-recovery-point", () -> offsets.advanceRecoveryPoint(7));
        assertViolates("log-compacted-end", () -> offsets.advanceCompactedBelow(11));
        assertEquals(List.of(3L, 4L, 5L, 6L, 8L, 10L), all());
    }

    @Test
    void truncationClampsOffsetsToTheNewLogEnd() {
        offsets.truncate(3, 5);
        assertEquals(List.of(3L, 4L, 5L, 5L, 5L, 5L), all());
        offsets.truncate(3, 2);
        assertEquals(List.of(2L, 2L, 2L, 2L, 2L, 2L), all());
    }

    @Test
    void restartingBeyondTheLogEndDoesNotAdvanceTheFlushedOffset() {
        offsets.truncate(20, 20);
        assertEquals(List.of(20L, 4L, 5L, 6L, 20L, 20L), all());
    }

    private List<Long> all() {
        return List.of(offsets.start(), offsets.compactedBelow(), offsets.recoveryPoint(), offsets.flushedEnd(),
                offsets.highWatermark(), offsets.end());
    }

    private static void assertViolates(String id, Executable change) {
        assertEquals(id, assertThrows(InvariantViolation.class, change).id());
    }
}
