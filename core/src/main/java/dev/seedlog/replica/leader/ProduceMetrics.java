package dev.seedlog.replica.leader;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Clock;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricHistogram;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.replica.metrics.TopicMeter;

/** Counts producer appends, and counts failed appends by cause. */
final class ProduceMetrics {

    /** The position of the magic byte in every message format. A rejected batch may be shorter than its header. */
    private static final int MAGIC_AT = RecordBatch.SIZE_UP_TO_MAGIC_BYTES - 1;

    private static final double MS_PER_MICRO = 1e-3;
    private static final long NANOS_PER_MICRO = 1_000;

    private final BrokerTopicMetrics topics;
    private final Meter expires;
    private final MetricHistogram conversionTimes;
    private final MetricHistogram convertedBytes;

    ProduceMetrics(Clock clock, BrokerTopicMetrics topics) {
        this.topics = topics;
        this.expires = new Meter("requests", clock::nanoTime);
        this.conversionTimes = new MetricHistogram(MS_PER_MICRO, clock::nanoTime);
        this.convertedBytes = new MetricHistogram(1, clock::nanoTime);
    }

    /** A partition was not replicated within the timeout of a request. */
    void expired() {
        expires.mark();
    }

    /**
     * Records that a batch was converted to the topic's storage format. Unlike these histograms, Kafka's histograms
     * also record a 0 for each request without a conversion.
     */
    void converted(String topic, RecordBatch received, int uncompressedBytes, long workNanos) {
        topics.mark(topic, TopicMeter.PRODUCE_CONVERSIONS, received.recordCount());
        conversionTimes.record(workNanos / NANOS_PER_MICRO);
        convertedBytes.record(uncompressedBytes);
    }

    void report(MetricReport report) {
        report.add(ofRequests("MessageConversionsTimeMs"), conversionTimes);
        report.add(ofRequests("TemporaryMemoryBytes"), convertedBytes);
        report.add(MetricName.of("kafka.server", "DelayedProduceMetrics", "ExpiresPerSec"), expires);
    }

    private static MetricName ofRequests(String name) {
        return MetricName.of("kafka.network", "RequestMetrics", name, "request", "Produce");
    }

    /** Counts an append and returns its outcome. */
    AppendOutcome count(String topic, BufferSlice batch, AppendOutcome outcome) {
        topics.mark(topic, TopicMeter.TOTAL_PRODUCE_REQUESTS, 1);
        if (outcome.accepted()) {
            topics.mark(topic, TopicMeter.BYTES_IN, batch.lengthBytes());
            topics.mark(topic, TopicMeter.MESSAGES_IN, outcome.endOffset() - outcome.baseOffset());
        } else {
            countFailure(topic, batch, outcome);
        }
        return outcome;
    }

    private void countFailure(String topic, BufferSlice batch, AppendOutcome outcome) {
        switch (outcome.error()) {
            case MESSAGE_TOO_LARGE -> topics.mark(topic, TopicMeter.BYTES_REJECTED, batch.lengthBytes());
            case CORRUPT_MESSAGE -> topics.mark(topic, TopicMeter.INVALID_CRC, 1);
            case NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID, RECORD_LIST_TOO_LARGE,
                    KAFKA_STORAGE_ERROR -> {
                // As in Kafka, these errors are expected and do not count as failures.
            }
            case INVALID_RECORD -> {
                topics.mark(topic, causeOf(batch, outcome), 1);
                topics.mark(topic, TopicMeter.FAILED_PRODUCE_REQUESTS, 1);
            }
            default -> topics.mark(topic, TopicMeter.FAILED_PRODUCE_REQUESTS, 1);
        }
    }

    private TopicMeter causeOf(BufferSlice batch, AppendOutcome outcome) {
        if (outcome.defects().stream().anyMatch(defect -> defect.error() == BatchError.INVALID)) {
            return TopicMeter.NO_KEY_COMPACTED;
        }
        boolean oldFormat = batch.lengthBytes() >= RecordBatch.SIZE_UP_TO_MAGIC_BYTES
                && batch.buffer().getByte(batch.offset() + MAGIC_AT) != RecordBatch.MAGIC;
        return oldFormat ? TopicMeter.INVALID_MAGIC : TopicMeter.INVALID_OFFSET_OR_SEQUENCE;
    }
}
