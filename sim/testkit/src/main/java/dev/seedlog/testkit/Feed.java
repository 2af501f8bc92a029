package dev.seedlog.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated producer process that supplies a test's input records. It writes each record exactly once and in order,
 * regardless of injected faults.
 *
 * @param run the run that the process belongs to
 * @param records the records to produce
 * @param gapNanos the delay between consecutive records
 */
record Feed(SimulatedRun run, List<ProducerRecord<byte[], byte[]>> records, long gapNanos) {

    private static final int REQUEST_TIMEOUT_MS = 5_000;

    static ProducerRecord<byte[], byte[]> serialize(ProducerRecord<?, ?> record) {
        return new ProducerRecord<>(record.topic(), record.partition(), record.timestamp(), bytes(record.key()),
                bytes(record.value()), record.headers());
    }

    private static byte @Nullable [] bytes(@Nullable Object data) {
        if (data == null || data instanceof byte[]) {
            return (byte[]) data;
        }
        if (data instanceof String text) {
            return text.getBytes(UTF_8);
        }
        throw new IllegalArgumentException(
                "a feed takes strings and byte arrays, not " + data.getClass().getName() + ": serialize it first");
    }

    void produce() throws ExecutionException, InterruptedException {
        Map<String, Object> config = Map.of("bootstrap.servers", run.cluster().bootstrapServers(), "client.id", "feed",
                "linger.ms", 0, "max.in.flight.requests.per.connection", 1, "request.timeout.ms", REQUEST_TIMEOUT_MS,
                "delivery.timeout.ms", Integer.MAX_VALUE, "max.block.ms", Integer.MAX_VALUE, "metric.reporters", "",
                "enable.metrics.push", false);
        List<Future<?>> results = new ArrayList<>();
        // The producer is closed when the process exits. A finally block in test kit code would also run after the test
        // has ended.
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        for (ProducerRecord<byte[], byte[]> record : records) {
            // Spread keyless records explicitly: in a small test, the producer would send them all to one partition.
            results.add(producer.send(record.key() != null || record.partition() != null ? record
                    : new ProducerRecord<>(record.topic(),
                            results.size() % producer.partitionsFor(record.topic()).size(),
                            record.timestamp(), null, record.value(), record.headers())));
            run.sleep(gapNanos);
        }
        for (Future<?> result : results) {
            result.get();
        }
    }
}
