package dev.seedlog.node.reclaim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.compaction.MissingKeys;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordBatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The compaction rules for partial batches and transactions. Each character of a string is one record's key. */
class LogComparisonTest {
    @AutoClose
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final LogComparison comparison = new LogComparison(LogConfig.DEFAULT.withCleanupPolicy(false, true), 0,
            new MissingKeys(codecs, new SeededRandom(1), 10));

    @Test
    void aPartlyCompactedBatchNeedsLaterRecordsOnlyForTheRemovedKeys() {
        comparison.onBoth(batch(0, "ab", 1), batch(0, "a", 1), false);
        assertTrue(comparison.hasMissingKeys());
        comparison.onOnlyLeader(batch(2, "b", 0), false);
        assertFalse(comparison.hasMissingKeys());
    }

    @Test
    void anEarlierOrAbortedRecordDoesNotReplaceAMissingRecord() {
        comparison.onBoth(batch(0, "aa", 1), batch(0, "a", 1), false);
        comparison.onOnlyLeader(batch(2, "a", 0), true);
        assertThrows(UnverifiedLogException.class, comparison::finish);
    }

    @Test
    void aMarkerIsNeededOnlyWhileTheLeaderHasRecordsOfItsTransaction() {
        comparison.onOnlyLocal(marker(0));
        comparison.onBoth(batch(1, "a", 0), batch(1, "a", 0), false);
        assertThrows(UnverifiedLogException.class, () -> comparison.onOnlyLocal(marker(2)));
    }

    @Test
    void aFullKeyMapKeepsTheLog() {
        assertThrows(UnverifiedLogException.class, () -> comparison.onOnlyLocal(batch(0, "abcdefghijklmnopqrst", 19)));
    }

    private BatchBuilder begin(long offset) {
        return new BatchBuilder(codecs).begin(offset, Compression.GZIP).producer(1, (short) 0, 0).transactional(true);
    }

    private RecordBatch batch(long offset, String keys, int lastOffsetDelta) {
        BatchBuilder builder = begin(offset);
        keys.chars().forEach(key -> builder.append(0, BufferSlice.of(new byte[] {(byte) key}), BufferSlice.EMPTY));
        return wrap(builder.build(lastOffsetDelta));
    }

    private RecordBatch marker(long offset) {
        BatchBuilder builder = begin(offset).control(true);
        builder.appendControl(0, ControlRecordType.COMMIT, BufferSlice.EMPTY);
        return wrap(builder.build());
    }

    private static RecordBatch wrap(BufferSlice bytes) {
        return new RecordBatch().wrap(bytes.buffer(), bytes.offset());
    }
}
