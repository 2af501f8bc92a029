package dev.seedlog.app.seeds;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.env.RandomSource;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.LaneGroup;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpValue;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.history.Values;
import dev.seedlog.sim.workload.partition.BatchGenerator;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** A KafkaProducer. Each record is an operation. An error leaves its result unknown, because retries are hidden. */
final class RealProducer extends RealClient {

    private final ProducerPlan plan;
    private final LaneGroup lanes;
    private final Map<Long, Invocation> openByValue = new TreeMap<>();

    RealProducer(Launcher launcher, Workload workload, ProducerPlan plan) {
        super(launcher, workload);
        this.plan = plan;
        this.lanes = recorder.history().laneGroup();
    }

    @Override
    void run(RandomSource random) throws InterruptedException {
        BatchGenerator generator = new BatchGenerator(workload, plan, random);
        long value = Values.of(recorder.producer(plan.settings()), 0);
        Compression compression = plan.compressions().getLast();
        try (var producer = new ClientBuilder(workload, plan.client())
                .set("compression.type", compression.configName()).producer(plan.settings())) {
            Metric retries = producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("record-retry-total")).findAny().orElseThrow();
            while (!workload.ending()) {
                String topic = generateOne(random, plan.topics());
                var partition = new TopicPartition(topic, random.nextInt(producer.partitionsFor(topic).size()));
                if (!workload.ending() && openByValue.size() < plan.maxPending() * plan.sizes().maxRecords()) {
                    for (ProducerBatch single : KafkaTypes.split(generator.batch(partition, value, 0))) {
                        send(producer, retries, single, value++);
                    }
                }
                TimeUnit.NANOSECONDS.sleep(generator.pauseNanos());
            }
        }
    }

    private void send(KafkaProducer<byte[], byte[]> producer, Metric retries, ProducerBatch single, long value) {
        int key = KafkaTypes.keyOf(recorder, single.partition());
        Extras sender = senderOf(value);
        Extras keyed = sender.with(Extras.RECORD_KEYS, RecordBytes.keysOf(single));
        Invocation open = lanes.invoke(F.SEND, OpValue.mops(new Mop.Send(key, value, Mop.Send.NO_RESPONSE)),
                single.values().get(0) == null ? keyed.with(Extras.TOMBSTONES, true) : keyed);
        openByValue.put(value, open);
        Object retriesBefore = retries.metricValue();
        producer.send(KafkaTypes.recordOf(single), (acked, error) -> {
            boolean isExpected = error instanceof RetriableException || error instanceof RecordBatchTooLargeException;
            if (error != null && !isExpected) {
                recorder.broken("rejected", Scope.of(single.partition()),
                        "a record of " + plan.id() + " for " + single.partition() + " is rejected with " + error);
            }
            // Any retry of the producer since the send may have had this record.
            Extras extras = sender.with(Extras.ATTEMPTS, retries.metricValue().equals(retriesBefore) ? 1 : 2);
            if (error != null || plan.settings().acks() == 0) {
                open.info(extras);
            } else {
                long offset = acked.hasOffset() ? acked.offset() : Mop.Send.UNKNOWN;
                open.ok(OpValue.mops(new Mop.Send(key, value, offset)), extras);
            }
            openByValue.remove(value);
        });
    }

    private static Extras senderOf(long value) {
        return Extras.of(Extras.PRODUCER, Values.producer(value));
    }

    @Override
    public @Nullable String unfinished() {
        return openByValue.isEmpty() ? null : plan.id() + " waits for the results of its records";
    }

    @Override
    public void died() {
        openByValue.forEach((value, open) -> open.info(senderOf(value)));
        openByValue.clear();
    }
}
