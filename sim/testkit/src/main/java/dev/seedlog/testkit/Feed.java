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
 * A process that produces the input of a test. It writes each record exactly once and in order, whatever fails.
 *
 * @param run its run
 * @param records the records
 * @param gapNanos the time between two records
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
        // The end of the process closes the producer. A finally block of the kit would also run after the test.
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        for (ProducerRecord<byte[], byte[]> record : records) {
            // The producer would put a small test's records without keys into one partition.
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
