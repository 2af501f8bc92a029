package dev.seedlog.replica.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.log.Batches;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.CompressionPolicy;
import dev.seedlog.record.TimestampType;
import dev.seedlog.record.ValidationRules;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.request.TurnBudget;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The first attempt to compress a batch for a topic with {@code compression.type=gzip}. */
class BatchPreparationTest {
    private static final long DEFAULT_SLICE_WORK = 8_000_000;
    private static final ValidationRules GZIP = new ValidationRules(false, Integer.MAX_VALUE, TimestampType.CREATE_TIME,
            Long.MAX_VALUE, Long.MAX_VALUE, CompressionPolicy.of(Compression.GZIP), Integer.MAX_VALUE,
            Integer.MAX_VALUE);

    private final FakeClock clock = new FakeClock();
    private final TurnBudget budget =
            new TurnBudget(DEFAULT_SLICE_WORK, new TimerQueue(clock), Faults.NONE, Probes.NONE);

    private boolean attempt(int records) {
        var preparation = new BatchPreparation(new Codecs(CodecInstances.pureJava()), clock,
                new ProduceMetrics(clock, new BrokerTopicMetrics(clock)), budget, true);
        UnsafeBuffer batch = Batches.at(0).records(records, 10_000);
        preparation.begin("orders", new TopicSettings(GZIP, CompressionLevels.DEFAULT, MinIsr.UNSET),
                new BufferSlice(batch, 0, batch.capacity()), (short) 9);
        return preparation.advance();
    }

    @Test
    void completesASmallBatch() {
        assertTrue(attempt(10));
    }

    @Test
    void spendsNoSliceOnABatchThatMustStartOver() {
        assertFalse(attempt(40));
        assertFalse(budget.isSpent());
    }
}
