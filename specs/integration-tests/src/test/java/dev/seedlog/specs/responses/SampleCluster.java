package dev.seedlog.specs.responses;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the same topics, records, groups and configurations on any cluster. One member of a group stays. */
final class SampleCluster implements AutoCloseable {

    private static final long DEADLINE_SECONDS = 60;
    private static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final String bootstrap;
    private final KafkaConsumer<String, String> member;

    SampleCluster(String bootstrap) throws Exception {
        this.bootstrap = bootstrap;
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap))) {
            await(admin.createTopics(List.of(
                    new NewTopic("orders", 2, (short) 1).configs(Map.of("max.message.bytes", "1800000",
                            "retention.ms", "-1", "cleanup.policy", "compact,delete")),
                    new NewTopic("plain", 1, (short) 1))).all());
            alterConfigs(admin);
            alterQuotas(admin);
            produce();
            await(admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(2))).all());
            await(admin.alterConsumerGroupOffsets("offsets-only", Map.of(ORDERS,
                    new OffsetAndMetadata(3, "a note"), new TopicPartition("plain", 0), new OffsetAndMetadata(0)))
                    .all());
        }
        initTransactions();
        join("left").close();
        member = join("live");
    }

    private static void alterConfigs(Admin admin) throws Exception {
        await(admin.incrementalAlterConfigs(Map.of(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                set("message.max.bytes", "2000000", "log.retention.ms", "864000000"),
                new ConfigResource(ConfigResource.Type.BROKER, "1"),
                set("message.max.bytes", "1900000", "leader.replication.throttled.rate", "1000000000"),
                new ConfigResource(ConfigResource.Type.GROUP, "live"), set("consumer.session.timeout.ms", "50000"),
                new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "metrics"), set("interval.ms", "60000")))
                .all());
    }

    private static void alterQuotas(Admin admin) throws Exception {
        List<ClientQuotaAlteration.Op> rates = List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e9),
                new ClientQuotaAlteration.Op("consumer_byte_rate", 2e9));
        Map<String, String> defaultClient = new HashMap<>(Map.of(ClientQuotaEntity.USER, "alice"));
        defaultClient.put(ClientQuotaEntity.CLIENT_ID, null);
        await(admin.alterClientQuotas(List.of(
                new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "alice")), rates),
                new ClientQuotaAlteration(new ClientQuotaEntity(defaultClient), rates),
                new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "10.0.0.1")),
                        List.of(new ClientQuotaAlteration.Op("connection_creation_rate", 100.0)))))
                .all());
    }

    private static List<AlterConfigOp> set(String... keysAndValues) {
        List<AlterConfigOp> operations = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            operations.add(new AlterConfigOp(new ConfigEntry(keysAndValues[i], keysAndValues[i + 1]),
                    AlterConfigOp.OpType.SET));
        }
        return operations;
    }

    /** Each record is a batch, and the one with the largest timestamp is not the last. */
    private void produce() throws Exception {
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (long later : List.of(0, 10, 50, 30, 40)) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), ORDERS.partition(), FIRST_TIMESTAMP_MS + later,
                        "key" + later, "value")).get(DEADLINE_SECONDS, TimeUnit.SECONDS);
            }
        }
    }

    /** Creates the topic of transactions, and a producer for this id. */
    private void initTransactions() {
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap,
                ProducerConfig.TRANSACTIONAL_ID_CONFIG, "sample");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
        }
    }

    private KafkaConsumer<String, String> join(String group) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap, ConsumerConfig.GROUP_ID_CONFIG, group,
                ConsumerConfig.CLIENT_ID_CONFIG, "reader", ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"),
                new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(ORDERS.topic()));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_SECONDS);
        List<String> read = new ArrayList<>();
        while (read.size() < 3 && System.nanoTime() < deadline) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
        }
        consumer.commitSync();
        return consumer;
    }

    private static void await(KafkaFuture<?> future) throws Exception {
        future.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        member.close();
    }
}
