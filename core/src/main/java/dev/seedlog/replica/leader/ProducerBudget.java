package dev.seedlog.replica.leader;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.Clock;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metric.BudgetMetrics;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of producer ids that a shard's logs track (KIP-936). At the limit, a partition that uses more than
 * its max-min fair portion of the budget rejects new producer ids until old ids expire, while other partitions still
 * admit producers. Smaller partitions count only with the ids that they have, so idle partitions do not reduce the
 * portion.
 *
 * <p>A new producer does not evict another, so every newly filled partition would add another portion. The portions
 * therefore shrink as the total exceeds the limit, and at 150% of the limit, a partition admits only its first few
 * producers.
 *
 * <p>The limit never applies to known producers, replication or recovery. Replication and recovery can restore expired
 * producers, so a full budget first {@linkplain PartitionLog#expireRestoredProducers expires them by timestamp}.
 */
public final class ProducerBudget {
    /** The heap that a producer takes in a partition, with its last five batches. */
    public static final int PRODUCER_BYTES = 288;

    private static final Logger LOG = LoggerFactory.getLogger(ProducerBudget.class);
    private static final String RESOURCE = "producer-bytes";
    private static final long COUNT_INTERVAL_NANOS = Nanos.ofSeconds(1);
    /**
     * How many times producers are recounted while the budget fills, in addition to the periodic count. A burst of new
     * producers would otherwise make the count stale.
     */
    private static final int COUNTS_PER_BUDGET = 64;
    /**
     * A partition with fewer producers than this is exempt from the shrinking of portions. The replica count limit
     * bounds the memory for these producers.
     */
    private static final int FIRST_PRODUCERS = 8;

    private final LongSupplier maxBytes;
    private final Clock clock;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);
    private Supplier<List<PartitionLog>> logs = List::of;
    private long nextCountNanos = Long.MIN_VALUE;
    /** The number of producers at the last count, plus the producers admitted since. */
    private long producers;
    private ProducerCounts counts = new ProducerCounts(LongStream.empty());
    private long rejections;

    /** Creates the budget with this shard's portion of {@code seedlog.producer.state.max.bytes}. */
    public ProducerBudget(LongSupplier maxBytes, Clock clock) {
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    private long maxProducers() {
        return Math.max(1, maxBytes.getAsLong() / PRODUCER_BYTES);
    }

    /** Sets the source of all logs of the shard. */
    public void countIn(Supplier<List<PartitionLog>> all) {
        logs = all;
    }

    /** Checks whether a log may track a new producer. Returns the rejection, or null if the producer is admitted. */
    @Nullable AppendOutcome rejectionOfNewProducer(PartitionLog log) {
        countIfStale();
        if (admits(log.producers().sizeWithQueued(), producers, counts, maxProducers())) {
            producers++;
            return null;
        }
        rejections++;
        String message = "Partition " + log.partition() + " has too many producer ids";
        String remedy = "; reuse producers, lower producer.id.expiration.ms, or raise "
                + BrokerConfigKeys.SEEDLOG_PRODUCER_STATE_MAX_BYTES;
        warnings.add(clock.nanoTime(), message, remedy);
        return AppendOutcome.rejected(ErrorCode.THROTTLING_QUOTA_EXCEEDED, message + remedy);
    }

    /** Whether a log with {@code ofLog} producers may add another producer, if all logs together have {@code total}. */
    static boolean admits(long ofLog, long total, ProducerCounts counts, long max) {
        long divided = ofLog < FIRST_PRODUCERS ? max : max - 2 * (total - max);
        return total < max || total - counts.excessOver(ofLog) < divided;
    }

    private void countIfStale() {
        if (clock.nanoTime() >= nextCountNanos || producers - counts.total() > maxProducers() / COUNTS_PER_BUDGET) {
            List<PartitionLog> all = logs.get();
            if (sizeBytes(all) >= PRODUCER_BYTES * maxProducers()) {
                all.forEach(log -> log.expireRestoredProducers(FIRST_PRODUCERS));
            }
            counts = new ProducerCounts(all.stream().mapToLong(log -> log.producers().sizeWithQueued()));
            producers = counts.total();
            nextCountNanos = clock.nanoTime() + COUNT_INTERVAL_NANOS;
        }
    }

    /** An estimate of the heap that the producer ids of these logs take. */
    private static long sizeBytes(List<PartitionLog> logs) {
        return PRODUCER_BYTES * logs.stream().mapToLong(log -> log.producers().size()).sum();
    }

    /** A warning if the budget is nearly full. */
    public Optional<String> warning() {
        return BudgetMetrics.warning(RESOURCE, BrokerConfigKeys.SEEDLOG_PRODUCER_STATE_MAX_BYTES.name(),
                sizeBytes(logs.get()), PRODUCER_BYTES * maxProducers());
    }

    void report(MetricReport report) {
        BudgetMetrics.report(report, RESOURCE, sizeBytes(logs.get()), PRODUCER_BYTES * maxProducers(),
                rejections);
    }
}
