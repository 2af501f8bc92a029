package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.specs.interop.DataDirectory;
import dev.seedlog.specs.interop.ForkedJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code topic}, {@code produce} and {@code consume} against Apache Kafka, beside Kafka's producer. */
@Tag("slow")
class RecordCommandsOnKafkaTest {

    private String bootstrap;

    private String run(String line) {
        return CommandRun.against(bootstrap).run(line).succeeds();
    }

    @Test
    void theCommandsWorkWithApacheKafka(@TempDir Path folder) throws Exception {
        DataDirectory directory = new DataDirectory(folder);
        directory.formatByKafka(List.of("--standalone"));
        bootstrap = directory.bootstrap();
        try (ForkedJvm kafka = directory.startKafka()) {
            run("topic create orders -p 5 -r 1 -c retention.ms=86400000");
            String partition = CommandRun.against(bootstrap).input("a\nb\n")
                    .run("produce orders -k customer -H h=1 -z zstd -o %p").succeeds().substring(1);
            assertEquals(partition, String.valueOf(sendAndAbort("customer")));
            assertEquals("a h=1\nb h=1\naborted \n",
                    run("consume orders --from -1h --until end --read-uncommitted -f '%v %h\\n'"));
            assertEquals("a\nb\n", run("consume orders --until end"));
            assertEquals("a\n", run("consume orders -g readers -n 1"));
            assertEquals("b\naborted\n", run("consume orders -g readers --until end --read-uncommitted"));
            run("topic trim orders -p " + partition + " --before 1");
            assertEquals("b\n", run("consume orders -n 1"));
            assertTrue(run("topic describe orders").contains("retention.ms  86400000  topic"));
            run("topic add-partitions orders -n 1");
            run("topic delete orders");
            assertTrue(kafka.alive());
        }
    }

    /** Returns the partition that Kafka's producer has chosen for the key. */
    private int sendAndAbort(String key) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", "t"), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            int partition = producer.send(new ProducerRecord<>("orders", key, "aborted")).get().partition();
            producer.abortTransaction();
            return partition;
        }
    }
}
