package dev.seedlog.replica.follower;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.record.BatchCursor;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A follower in epoch 5 has fetched at offset 10. Each batch has two records. */
class AppendableBatchesTest {

    private static final int BATCH_BYTES = batch(0, 0).length;

    private long leaderGapsBelow;

    @Test
    void acceptsContiguousBatches() {
        assertEquals(accepted(0), check());
        assertEquals(accepted(2), check(batch(10, 4), batch(12, 4)));
    }

    @Test
    void onlyTheFirstBatchMayOverlap() {
        assertEquals(accepted(1), check(batch(9, 5)));
        assertEquals(rejected("the batch at 11 is corrupt"), check(batch(10, 5), batch(11, 5)));
    }

    @Test
    void rejectsABatchWhoseOffsetsOverflow() {
        leaderGapsBelow = FollowedPartition.GAPS_UNKNOWN;
        assertNotNull(check(batch(Long.MAX_VALUE - 1, 5)).problem());
    }

    @Test
    void stopsAtALeaderEpochChange() {
        assertEquals(accepted(1), check(batch(10, 4), batch(12, 5)));
    }

    @Test
    void acceptsNothingFromAReplacedLeader() {
        assertEquals(accepted(0), check(batch(10, 6)));
    }

    @Test
    void endsBeforeABatchThatTheSizeLimitHasTruncated() {
        assertEquals(accepted(1), check(batch(10, 5), Arrays.copyOf(batch(12, 5), BATCH_BYTES - 1)));
    }

    @Test
    void stopsAtAnUnexpectedOffsetGapOrRejectsTheResponse() {
        assertEquals(accepted(2), check(batch(10, 5), batch(12, 5), batch(30, 5)));
        assertEquals(rejected("the leader's log is missing offsets from 10 to before 30"), check(batch(30, 5)));
    }

    @Test
    void acceptsOffsetGapsOnlyWhereTheLeaderDeclaresThem() {
        leaderGapsBelow = 30;
        assertEquals(new AppendableBatches(3 * BATCH_BYTES, 30, null),
                check(batch(20, 5), batch(30, 5), batch(32, 5), batch(35, 5)));
    }

    @Test
    void oneCorruptBatchRejectsTheResponse() {
        byte[] flipped = batch(12, 5);
        flipped[BATCH_BYTES - 2] ^= 1;
        assertEquals(rejected("the batch at 12 is corrupt"), check(batch(10, 5), flipped));
        assertEquals(rejected("the batch at 10 is corrupt"), check(batch(10, -2)));
        assertNotNull(check(batch(10, 5), new byte[BATCH_BYTES]).problem());
    }

    @Test
    void acceptsKafkasBatchesWithoutALeaderEpoch() {
        assertEquals(accepted(2), check(batch(10, -1), batch(12, -1), batch(14, 0)));
    }

    @Test
    void reportsALegacyMessageFormatInTheError() {
        assertTrue(check(Batches.oldMessage(10, 1)).problem().contains("at offset 10 have message format 0 or 1"));
    }

    private AppendableBatches check(byte[]... batches) {
        var records = new ByteArrayOutputStream();
        Arrays.stream(batches).forEach(records::writeBytes);
        return AppendableBatches.check(BufferSlice.of(records.toByteArray()), 10, 5, leaderGapsBelow,
                new BatchCursor());
    }

    private static byte[] batch(long baseOffset, int epoch) {
        return Batches.at(1).offset(baseOffset, epoch).records(2, 10).byteArray();
    }

    private static AppendableBatches accepted(int batches) {
        return new AppendableBatches(batches * BATCH_BYTES, 0, null);
    }

    private static AppendableBatches rejected(String problem) {
        return new AppendableBatches(0, 0, problem);
    }
}
