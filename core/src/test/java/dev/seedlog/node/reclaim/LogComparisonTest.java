package dev.seedlog.node.reclaim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.compaction.MissingKeys;
import dev.seedlog.log.config.AgeBasis;
import dev.seedlog.log.config.CompactionConfig;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.List;
import java.util.Map;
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

    @Test
    void aRecordWithinTheCompactionLagCannotBeMissing() {
        assertThrows(UnverifiedLogException.class, () -> withLag().onOnlyLocal(single(0, 901, 1)));
    }

    @Test
    void aRecordWithinTheCompactionLagReplacesNoRecord() {
        LogComparison lagging = withLag();
        lagging.onOnlyLocal(single(0, 900, 1));
        lagging.onOnlyLeader(single(2, 901, 1), false);
        assertTrue(lagging.hasMissingKeys());
        lagging.onOnlyLeader(single(4, 900, 1), false);
        assertFalse(lagging.hasMissingKeys());
    }

    @Test
    void aRewrittenBatchMustHaveTheSameValues() {
        comparison.onBoth(batch(0, "ab", 1), single(0, 0, 0), false);
        comparison.onBoth(single(2, 0, 0), batch(2, "ab", 1), false);
        assertThrows(UnverifiedLogException.class, () -> comparison.onBoth(batch(4, "ab", 1), single(4, 0, 1), false));
    }

    @Test
    void aRewrittenMarkerMustHaveTheSameType() {
        comparison.onBoth(marker(0), rewrittenMarker(0, ControlRecordType.COMMIT), false);
        assertThrows(UnverifiedLogException.class,
                () -> comparison.onBoth(marker(1), rewrittenMarker(1, ControlRecordType.ABORT), false));
    }

    @Test
    void anUnexpiredBatchFailsImmediatelyWithoutASizeLimit() {
        assertThrows(UnverifiedLogException.class, () -> comparison.onBelowLogStart(batch(0, "a", 0), 0));
    }

    @Test
    void theDefaultRetentionDoesNotExplainTheDeletionOfARecentBackfill() {
        RecordBatch old = batch(0, "a", 0);
        withRetention(AgeBasis.TIMESTAMP).onBelowLogStart(old, 900);
        withRetention(AgeBasis.TIMESTAMP_AND_WRITE).onBelowLogStart(old, 899);
        assertThrows(UnverifiedLogException.class,
                () -> withRetention(AgeBasis.TIMESTAMP_AND_WRITE).onBelowLogStart(old, 900));
    }

    @Test
    void aRetentionTimeThatOnlyThisBrokerSetsDoesNotMatchTheLeader() {
        assertFalse(withRetention(AgeBasis.TIMESTAMP).settings().matches(described(ConfigSource.DEFAULT)));
        assertTrue(withRetention(AgeBasis.TIMESTAMP).settings().matches(described(ConfigSource.STATIC_BROKER)));
        assertTrue(withRetention(AgeBasis.TIMESTAMP_AND_WRITE).settings().matches(described(ConfigSource.DEFAULT)));
    }

    private static List<DescribeConfigsResourceResult> described(ConfigSource source) {
        return Map.of("cleanup.policy", "delete", "retention.ms", "100", "retention.bytes", "-1",
                "min.compaction.lag.ms", "0").entrySet().stream()
                .map(each -> DescribeConfigsResourceResult.builder().name(each.getKey()).value(each.getValue())
                        .configSource(source.id()).build())
                .toList();
    }

    private LogComparison withRetention(AgeBasis basis) {
        return new LogComparison(LogConfig.DEFAULT.withRetention(100, -1).withAgeBasis(basis, basis), 1_000,
                new MissingKeys(codecs, new SeededRandom(1), 10));
    }

    private LogComparison withLag() {
        return new LogComparison(LogConfig.DEFAULT.withCleanupPolicy(false, true)
                .withCompaction(new CompactionConfig(0.5, 100, Long.MAX_VALUE, 0)), 1_000,
                new MissingKeys(codecs, new SeededRandom(1), 10));
    }

    /** A batch that spans two offsets, and has only a record with the key "a". */
    private RecordBatch single(long offset, long timestampMs, int valueBytes) {
        BatchBuilder builder = begin(offset);
        builder.append(timestampMs, BufferSlice.of(new byte[] {'a'}), BufferSlice.of(new byte[valueBytes]));
        return wrap(builder.build(1));
    }

    private RecordBatch rewrittenMarker(long offset, ControlRecordType type) {
        BatchBuilder builder = begin(offset).control(true);
        builder.deleteHorizon(1_000);
        builder.appendControl(0, type, BufferSlice.EMPTY);
        return wrap(builder.build());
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
