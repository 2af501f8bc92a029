package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions of Kafka's own clients with a complete node on sockets and files. */
@Timeout(60)
@Tag("slow")
class KafkaTransactionsTest extends RealSingleNodeTest {

    private static final long PATIENCE_MS = 20_000;

    private Admin admin;

    @Override
    protected Map<String, String> config() {
        return Map.of("transaction.state.log.num.partitions", "3", "offsets.topic.num.partitions", "3");
    }

    @BeforeEach
    void createTopics() throws Exception {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        admin.createTopics(List.of(new NewTopic("in", 1, (short) 1), new NewTopic("out", 3, (short) 1))).all()
                .get(30, TimeUnit.SECONDS);
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    /** Sets the feature level. Clients select the protocol by this level when they connect. */
    private void useTransactionVersion(int level) throws Exception {
        FeatureUpdate.UpgradeType type = level == 2 ? FeatureUpdate.UpgradeType.UPGRADE
                : FeatureUpdate.UpgradeType.SAFE_DOWNGRADE;
        admin.updateFeatures(Map.of("transaction.version", new FeatureUpdate((short) level, type)),
                new UpdateFeaturesOptions()).all().get(30, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void onlyCommittedTransactionsAreRead(int transactionVersion) throws Exception {
        useTransactionVersion(transactionVersion);
        try (KafkaProducer<String, String> producer = producer("writer")) {
            producer.initTransactions();
            for (int i = 0; i < 12; i++) {
                producer.beginTransaction();
                for (int partition = 0; partition < 3; partition++) {
                    producer.send(new ProducerRecord<>("out", partition, "k", i + "/" + partition));
                }
                if (i % 3 == 2) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            for (int partition = 0; partition < 3 && i % 3 != 2; partition++) {
                expected.add(i + "/" + partition);
            }
        }
        expected.sort(null);
        assertEquals(expected, read("out", expected.size()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void offsetsAreCommittedWithTheRecordsOfTheirTransaction(int transactionVersion) throws Exception {
        useTransactionVersion(transactionVersion);
        try (KafkaProducer<String, String> producer = producer("source")) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>("in", "k", "r" + i));
            }
            producer.commitTransaction();
        }
        copy(10, true);
        copy(10, false);
        copy(20, true);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            expected.add("copy of r" + i);
        }
        expected.sort(null);
        assertEquals(expected, read("out", 30));
    }

    /** Starts a process that copies this many records, each in a transaction of its own, and then commits or dies. */
    private void copy(int count, boolean commits) {
        try (KafkaProducer<String, String> producer = producer("copier");
                KafkaConsumer<String, String> consumer = consumer("copiers")) {
            producer.initTransactions();
            consumer.subscribe(List.of("in"));
            int copied = 0;
            long deadline = System.currentTimeMillis() + PATIENCE_MS;
            while (copied < count && System.currentTimeMillis() < deadline) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                if (records.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                long next = 0;
                for (ConsumerRecord<String, String> record : records) {
                    if (copied < count) {
                        producer.send(new ProducerRecord<>("out", "k", "copy of " + record.value()));
                        next = record.offset() + 1;
                        copied++;
                    }
                }
                producer.sendOffsetsToTransaction(Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(next)),
                        consumer.groupMetadata());
                if (commits) {
                    producer.commitTransaction();
                } else {
                    producer.flush();
                    return;
                }
            }
            assertEquals(count, copied);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void theOlderOfTwoProducersIsFenced(int transactionVersion) throws Exception {
        useTransactionVersion(transactionVersion);
        try (KafkaProducer<String, String> older = producer("shared");
                KafkaProducer<String, String> newer = producer("shared")) {
            older.initTransactions();
            older.beginTransaction();
            older.send(new ProducerRecord<>("out", "k", "older")).get(30, TimeUnit.SECONDS);
            newer.initTransactions();
            newer.beginTransaction();
            newer.send(new ProducerRecord<>("out", "k", "newer"));
            newer.commitTransaction();
            RuntimeException fenced = assertThrows(RuntimeException.class, older::commitTransaction);
            assertTrue(isFenced(fenced) || isFenced(fenced.getCause()), fenced.toString());
        }
        assertEquals(List.of("newer"), read("out", 1));
    }

    private static boolean isFenced(Throwable thrown) {
        return thrown instanceof ProducerFencedException || thrown instanceof InvalidProducerEpochException;
    }

    /** The topic of offsets does not exist yet, because no client has requested the coordinator of a group. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    @SuppressWarnings("removal") // Clients without a consumer of the group still use that constructor.
    void offsetsOfTheFirstGroupOfAClusterAreCommitted(int transactionVersion) throws Exception {
        useTransactionVersion(transactionVersion);
        try (KafkaProducer<String, String> producer = producer("first")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(7)),
                    new ConsumerGroupMetadata("first"));
            producer.commitTransaction();
        }
        // The commit returns before its markers are written. Unlike the admin client, a consumer waits for them.
        try (KafkaConsumer<String, String> consumer = consumer("first")) {
            TopicPartition partition = new TopicPartition("in", 0);
            assertEquals(7, consumer.committed(Set.of(partition)).get(partition).offset());
        }
    }

    @Test
    void administratorsSeeTransactionsAndFenceTheirProducers() throws Exception {
        try (KafkaProducer<String, String> producer = producer("seen")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("out", 1, "k", "v")).get(30, TimeUnit.SECONDS);
            var described = admin.describeTransactions(List.of("seen")).description("seen").get(30, TimeUnit.SECONDS);
            assertEquals(TransactionState.ONGOING, described.state());
            assertEquals(Set.of(new TopicPartition("out", 1)), described.topicPartitions());
            assertEquals(1, admin.listTransactions().all().get(30, TimeUnit.SECONDS).size());
            assertEquals(List.of(1, 0, 1), List.of(listed("se+n"), listed("see"), listed("")));
            ExecutionException invalid = assertThrows(ExecutionException.class, () -> listed("("));
            assertInstanceOf(InvalidRegularExpression.class, invalid.getCause());
            admin.fenceProducers(List.of("seen")).all().get(30, TimeUnit.SECONDS);
            assertThrows(RuntimeException.class, producer::commitTransaction);
        }
        assertEquals(List.of(), read("out", 0));
    }

    private int listed(String idPattern) throws Exception {
        return admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern(idPattern)).all()
                .get(30, TimeUnit.SECONDS).size();
    }

    private KafkaProducer<String, String> producer(String transactionalId) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap(), "transactional.id", transactionalId),
                new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String group) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap(), "group.id", group,
                "auto.offset.reset", "earliest", "enable.auto.commit", "false", "isolation.level", "read_committed"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** All committed records, sorted. Waits until there are this many, and then checks for more. */
    private List<String> read(String topic, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer("readers")) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long deadline = System.currentTimeMillis() + PATIENCE_MS;
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(Duration.ofMillis(300));
                records.forEach(record -> values.add(record.value()));
            } while ((!records.isEmpty() || values.size() < count) && System.currentTimeMillis() < deadline);
        }
        values.sort(null);
        return values;
    }

    private String bootstrap() {
        return cluster.bootstrapServers();
    }
}
