package dev.seedlog.sim.workload.partition;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.env.RandomSource;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.history.Values;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Generates a producer's random batches and the pauses between them. */
public record BatchGenerator(Workload workload, ProducerPlan plan, RandomSource random) {

    /** One batch in this many consists of tombstones, if the topic is compacted. */
    private static final int TOMBSTONES_ONE_IN = 8;
    private static final int KEYS = 12;
    private static final long BACKFILL_AGE_MS = Duration.ofDays(8).toMillis();

    /** Generates a batch of consecutive {@link Values}, or of tombstones that have those values in a header. */
    public ProducerBatch batch(TopicPartition partition, long firstValue, long nowMs) {
        long timestampMs = workload.topic(partition.topic()).isBackfilled() ? nowMs - BACKFILL_AGE_MS : nowMs;
        Compression compression = plan.compressions().get(random.nextInt(plan.compressions().size()));
        int count = 1 + random.nextInt(plan.sizes().maxRecords());
        boolean compacted = workload.topic(partition.topic()).compacted();
        boolean keyed = plan.sizes().keys() || compacted;
        boolean tombstones = compacted && random.nextInt(TOMBSTONES_ONE_IN) == 0;
        List<ProducerRecord> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int size = RecordBytes.MIN_BYTES + random.nextInt(plan.sizes().maxValueBytes());
            BufferSlice key = keyed ? RecordBytes.encode(random.nextInt(KEYS), RecordBytes.MIN_BYTES) : null;
            records.add(new ProducerRecord(i, partition.partition(), timestampMs, key,
                    tombstones ? null : RecordBytes.encode(firstValue + i, size),
                    tombstones ? List.of(RecordBytes.tombstoneHeader(firstValue + i)) : List.of()));
        }
        return new ProducerBatch(partition, compression, records);
    }

    /** Short pauses, and a long one now and then, cause both bursts and idle times. */
    public long pauseNanos() {
        long mean = plan.meanPauseNanos();
        int part = random.nextInt(10);
        if (part == 0) {
            return 4 * mean;
        }
        return part < 4 ? mean / 10 : mean * (1 + random.nextInt(10)) / 8;
    }
}
