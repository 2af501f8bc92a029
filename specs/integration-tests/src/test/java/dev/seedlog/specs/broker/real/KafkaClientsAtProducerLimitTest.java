package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's own clients and a partition that has capacity for one producer id. */
@Timeout(60)
@Tag("slow")
class KafkaClientsAtProducerLimitTest extends RealSingleNodeTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Override
    protected Map<String, String> config() {
        return Map.of("transaction.state.log.num.partitions", "1", "seedlog.producer.state.max.bytes", "256");
    }

    /** The marker without a producer lies inside an aborted and a committed transaction, and ends neither. */
    @Test
    void readCommittedSkipsAMarkerWithoutItsProducer() throws Exception {
        try (var known = producer("known"); var rejected = producer("rejected")) {
            known.beginTransaction();
            send(known, "aborted").get();
            beRejectedAndAbort(rejected);
            send(known, "aborted too").get();
            known.abortTransaction();

            known.beginTransaction();
            send(known, "before").get();
            beRejectedAndAbort(rejected);
            send(known, "after").get();
            known.commitTransaction();
        }
        assertEquals(List.of("4 before", "6 after"), readCommittedUpTo(8));

        node.kill();
        node.start();
        assertEquals(List.of("4 before", "6 after"), readCommittedUpTo(8));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            assertEquals(1,
                    admin.describeProducers(List.of(ORDERS)).partitionResult(ORDERS).get().activeProducers().size());
        }
    }

    /** Returns when the marker is in the partition. */
    private void beRejectedAndAbort(KafkaProducer<String, String> producer) {
        try (var consumer = consumer("read_uncommitted")) {
            long endOffset = consumer.endOffsets(List.of(ORDERS)).get(ORDERS);
            producer.beginTransaction();
            var failure = assertThrows(ExecutionException.class, send(producer, "rejected")::get);
            assertInstanceOf(ThrottlingQuotaExceededException.class, failure.getCause());
            producer.abortTransaction();
            cluster.awaitUntil(() -> consumer.endOffsets(List.of(ORDERS)).get(ORDERS) > endOffset);
        }
    }

    private List<String> readCommittedUpTo(long endOffset) {
        List<String> read = new ArrayList<>();
        try (var consumer = consumer("read_committed")) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            while (consumer.position(ORDERS) < endOffset) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> read.add(each.offset() + " " + each.value()));
            }
        }
        return read;
    }

    private static Future<?> send(KafkaProducer<String, String> producer, String value) {
        return producer.send(new ProducerRecord<>(ORDERS.topic(), value));
    }

    private KafkaProducer<String, String> producer(String transactionalId) {
        var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(),
                "transactional.id", transactionalId, "retries", 3), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private KafkaConsumer<String, String> consumer(String isolationLevel) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "isolation.level", isolationLevel),
                new StringDeserializer(), new StringDeserializer());
    }
}
