package dev.seedlog.replica.leader;

import dev.seedlog.env.Clock;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.replica.metrics.IsrMeters;

/**
 * Buffers, codecs and metrics that all partitions of a shard share for appends. A shard appends one batch at a time.
 */
public final class AppendTools {

    private final Clock clock;
    private final Codecs codecs;
    private final TurnBudget budget;
    private final ProducerBudget producers;
    private final BatchPreparation preparation;
    private final BatchPreparation slicedPreparation;
    private final RecordBatch batch = new RecordBatch();
    private final MutableRecordBatch mutableBatch = new MutableRecordBatch();
    private final BatchBuilder builder;
    private final BrokerTopicMetrics topics;
    private final ProduceMetrics produced;
    private final IsrMeters isrChanges;

    /** Tools with a shard's codecs and budgets. */
    public AppendTools(Clock clock, Codecs codecs, TurnBudget budget, ProducerBudget producers) {
        this.budget = budget;
        this.producers = producers;
        this.clock = clock;
        this.codecs = codecs;
        this.topics = new BrokerTopicMetrics(clock);
        this.isrChanges = new IsrMeters(clock);
        this.produced = new ProduceMetrics(clock, topics);
        this.preparation = new BatchPreparation(codecs, clock, produced, budget);
        this.slicedPreparation = new BatchPreparation(codecs.second(), clock, produced, budget);
        this.builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT);
    }

    /** The shard's clock. */
    public Clock clock() {
        return clock;
    }

    /** The shard's codecs. */
    public Codecs codecs() {
        return codecs;
    }

    /** Limits the work of the shard's turns. */
    public TurnBudget budget() {
        return budget;
    }

    /** The metrics of the shard's topics. */
    public BrokerTopicMetrics topics() {
        return topics;
    }

    /** Counts the ISR changes of the shard's leaders. */
    public IsrMeters isrChanges() {
        return isrChanges;
    }

    /** Reports what is counted for all partitions of the shard. */
    public void report(MetricReport report) {
        topics.report(report);
        isrChanges.report(report);
        produced.report(report);
        budget.report(report);
        producers.report(report);
    }

    ProduceMetrics produced() {
        return produced;
    }

    ProducerBudget producers() {
        return producers;
    }

    /** Prepares a batch within one turn. */
    BatchPreparation preparation() {
        return preparation;
    }

    /** Prepares the one batch that takes several turns. */
    BatchPreparation slicedPreparation() {
        return slicedPreparation;
    }

    RecordBatch batch() {
        return batch;
    }

    MutableRecordBatch mutableBatch() {
        return mutableBatch;
    }

    BatchBuilder builder() {
        return builder;
    }
}
