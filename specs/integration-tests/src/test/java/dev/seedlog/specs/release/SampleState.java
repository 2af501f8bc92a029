package dev.seedlog.specs.release;

import static dev.seedlog.specs.release.KafkaClients.POLL;
import static dev.seedlog.specs.release.KafkaClients.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.sim.driver.ProcessCluster;
import dev.seedlog.specs.commands.CommandRun;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Creates every kind of stored state on node 1. Broker 2 exists only to appear in the cluster metadata. When Seedlog
 * stores a new kind of state, add it here and to {@link StateDescription}.
 */
final class SampleState implements AutoCloseable {

    static final String USER = "alice";
    static final String PASSWORD = "alice-secret";
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** Record timestamps are this far apart, so that each batch rolls a segment of a topic with {@link #ROLLING}. */
    private static final long STEP_MS = 1_000;
    private static final String ROLLING = "segment.ms=100";
    private static final String TIERED = ROLLING + " remote.storage.enable=true local.retention.bytes=1";

    private final ProcessCluster cluster;
    private final KafkaClients clients;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    /** The transactional producers. A normal close would abort an open transaction. */
    private final List<KafkaProducer<String, String>> transactionals = new ArrayList<>();
    private long timestampMs = System.currentTimeMillis() - Duration.ofMinutes(10).toMillis();

    SampleState(ProcessCluster cluster) {
        this.cluster = cluster;
        this.clients = new KafkaClients(cluster.node(1).address().toString());
        this.admin = clients.admin();
        this.producer = clients.producer(Map.of());
    }

    /** Creates a topic whose first records are only in the object store. */
    void writeTieredTopic(String name) {
        createTopic(name, 1, TIERED);
        for (int i = 0; i < 4; i++) {
            send(producer, name, 0, "key-" + i, name + "-" + i);
        }
        var partition = new TopicPartition(name, 0);
        cluster.awaitUntil(name + " has only its last segment on disk", () -> get(admin
                .listOffsets(Map.of(partition, OffsetSpec.earliestLocal())).partitionResult(partition)).offset() >= 3);
    }

    /** @param origin an object store with the topic {@code lost} */
    void writeAll(Path origin) {
        writeBrokerState();
        writeLogs();
        writeTiers(origin);
        writeSettings();
        writeSecurity();
        writeGroups();
        writeShareGroup();
        writeStreamsGroup();
        writeTransactions();
    }

    /** Leaves broker 2 down and in maintenance, with a replica that is out of sync and a reassignment to it. */
    private void writeBrokerState() {
        get(admin.createTopics(List.of(new NewTopic("replicated", Map.of(0, List.of(1, 2))))).all());
        send(producer, "replicated", 0, "key", "on both brokers");
        run("broker maintenance 2");
        cluster.node(2).stop();
        send(producer, "replicated", 0, "key", "on one broker");
        createTopic("moving", 1, "");
        get(admin.alterPartitionReassignments(Map.of(new TopicPartition("moving", 0),
                Optional.of(new NewPartitionReassignment(List.of(2))))).all());
    }

    private void writeLogs() {
        createTopic(ORDERS.topic(), 2, "retention.ms=86400000");
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (var compressing = clients.producer(Map.of("compression.type", codec))) {
                send(compressing, ORDERS.topic(), 0, codec, "first");
                send(compressing, ORDERS.topic(), 1, null, codec);
            }
        }

        createTopic("trimmed", 1, ROLLING);
        for (int i = 0; i < 4; i++) {
            send(producer, "trimmed", 0, null, "value-" + i);
        }
        get(admin.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(2))).all());

        createTopic("compacted", 1, ROLLING + " cleanup.policy=compact min.cleanable.dirty.ratio=0");
        send(producer, "compacted", 0, "replaced", "old");
        send(producer, "compacted", 0, "deleted", "old");
        send(producer, "compacted", 0, "replaced", "new");
        send(producer, "compacted", 0, "deleted", null);
        send(producer, "compacted", 0, "last", "active");
        cluster.awaitUntil("the old values are compacted", () -> clients
                .readAll(List.of(new TopicPartition("compacted", 0)), "read_uncommitted").size() == 3);
    }

    private void writeTiers(Path origin) {
        writeTieredTopic("tiered");
        writeTieredTopic("deleted");
        get(admin.deleteTopics(List.of("deleted")).all());
        writeTieredTopic("untiered");
        run("config set --topic untiered remote.storage.enable=false remote.log.delete.on.disable=true");
        run("tier restore " + origin + " lost --as restored -r 1 --execute");
    }

    private void writeSettings() {
        set(ConfigResource.Type.BROKER, "", "message.max.bytes", "2000000");
        set(ConfigResource.Type.BROKER, "1", "log.cleaner.delete.retention.ms", "90000000");
        set(ConfigResource.Type.GROUP, "workers", "share.auto.offset.reset", "earliest");
        set(ConfigResource.Type.CLIENT_METRICS, "producers", "metrics", "org.apache.kafka.producer.");
    }

    private void writeSecurity() {
        run("user create " + USER + " --mechanism SCRAM-SHA-256 --password " + PASSWORD);
        run("acl create -u " + USER + " -o read --prefixed --topic ord");
        get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", USER)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6))))).all());
        var sasl = new KafkaClients(cluster.node(1).address(StoredData.SASL_LISTENER).toString());
        try (Admin user = sasl.admin(USER, PASSWORD, false)) {
            get(user.createDelegationToken().delegationToken());
        }
    }

    /** Leaves a member in a group of each protocol, and a group that has only offsets. */
    private void writeGroups() {
        joinAndCommit(Map.of("group.id", "billing", "group.protocol", "classic", "session.timeout.ms", "900000"));
        joinAndCommit(Map.of("group.id", "shipping", "group.protocol", "consumer", "group.instance.id", "shipper"));
        get(admin.alterConsumerGroupOffsets("idle", Map.of(ORDERS, new OffsetAndMetadata(1, "idle"))).all());
    }

    private void joinAndCommit(Map<String, String> settings) {
        var consumer = clients.consumer(settings);
        consumer.subscribe(List.of(ORDERS.topic()));
        cluster.awaitUntil("the member gets records", () -> !consumer.poll(POLL).isEmpty());
        consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(3, "note")));
        consumer.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
    }

    /** Accepts all records but the second, so that the state has a gap. */
    private void writeShareGroup() {
        createTopic("jobs", 1, "");
        for (int i = 0; i < 4; i++) {
            send(producer, "jobs", 0, null, "job-" + i);
        }
        try (var consumer = clients.shareConsumer("workers")) {
            consumer.subscribe(List.of("jobs"));
            List<ConsumerRecord<String, String>> jobs = new ArrayList<>();
            cluster.awaitUntil("the share consumer gets the last job", () -> {
                for (var job : consumer.poll(POLL)) {
                    consumer.acknowledge(job, job.offset() == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                    jobs.add(job);
                }
                return jobs.stream().anyMatch(job -> job.offset() == 3);
            });
            consumer.commitSync();
        }
    }

    private void writeStreamsGroup() {
        var subtopology = StreamsGroupHeartbeatRequest.Subtopology.builder().subtopologyId("0")
                .sourceTopics(List.of(ORDERS.topic())).build();
        var join = StreamsGroupHeartbeatRequest.builder().groupId("totals").memberId("thread").processId("process")
                .rebalanceTimeoutMs(900_000).activeTasks(List.of()).standbyTasks(List.of()).warmupTasks(List.of())
                .topology(StreamsGroupHeartbeatRequest.Topology.builder().subtopologies(List.of(subtopology)).build())
                .build();
        assertTrue(cluster.call(new SimpleCall<Void>(Api.STREAMS_GROUP_HEARTBEAT, new AdminCall.CoordinatorOf("totals"),
                _ -> join, (body, version) -> AdminCall.Response
                        .failed(StreamsGroupHeartbeatResponse.read(body, version).errorCode(), null)))
                .isOk());
    }

    /** Leaves an aborted, a committed and an open transaction. */
    private void writeTransactions() {
        createTopic("payments", 1, ROLLING);
        begin("aborted").abortTransaction();
        var committed = begin("committed");
        committed.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(2, "in a transaction")),
                groupOutsideOfGeneration("pipeline"));
        committed.commitTransaction();
        begin("open");
    }

    private ConsumerGroupMetadata groupOutsideOfGeneration(String group) {
        try (var consumer = clients.consumer(Map.of("group.id", group))) {
            return consumer.groupMetadata();
        }
    }

    private KafkaProducer<String, String> begin(String id) {
        var transactional = clients.producer(Map.of("transactional.id", id, "transaction.timeout.ms", "900000"));
        transactionals.add(transactional);
        transactional.initTransactions();
        transactional.beginTransaction();
        send(transactional, "payments", 0, id, "payment");
        return transactional;
    }

    /** @param settings {@code name=value} pairs, separated by spaces */
    private void createTopic(String name, int partitions, String settings) {
        run("topic create " + name + " -r 1 -p " + partitions + settings.replaceAll("(\\S+)", " -c $1"));
    }

    private void send(KafkaProducer<String, String> sender, String topic, int partition, String key, String value) {
        timestampMs += STEP_MS;
        var sent = sender.send(new ProducerRecord<>(topic, partition, timestampMs, key, value,
                List.of(new RecordHeader("trace", topic.getBytes(UTF_8)))));
        sender.flush();
        sent.resultNow();
    }

    private void set(ConfigResource.Type type, String resource, String name, String value) {
        get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, resource),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)))).all());
    }

    private void run(String command) {
        CommandRun.against(clients.bootstrapServers()).run(command).succeeds();
    }

    /** Closes the clients without aborting the open transaction. */
    @Override
    public void close() {
        transactionals.forEach(each -> each.close(Duration.ZERO));
        producer.close();
        admin.close();
    }
}
