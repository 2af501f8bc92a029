package dev.seedlog.sim.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordReader;
import dev.seedlog.request.RequestReader;
import dev.seedlog.share.ShareState;
import dev.seedlog.share.StateApi;
import dev.seedlog.share.StateItem;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest;
import dev.seedlog.wire.message.AlterShareGroupOffsetsResponse;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsRequest;
import dev.seedlog.wire.message.DescribeShareGroupOffsetsResponse;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.EndTxnResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.ShareGroupHeartbeatResponse;
import dev.seedlog.wire.sasl.SaslCredentials;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A cluster with the topic {@code jobs} and the share group {@code workers}, and the requests of its producer and its
 * operator. The brokers begin with 1, and the controller follows them. A record's value is its offset.
 */
final class WorkQueue implements AutoCloseable {

    static final String TOPIC = "jobs";
    static final String GROUP = "workers";
    static final String STATE_TOPIC = InternalTopics.SHARE_GROUP_STATE;

    final SimulatedCluster cluster;
    private final Map<Integer, Long> endOffsets = new TreeMap<>();
    private Uuid id = Uuid.ZERO;

    private WorkQueue(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts brokers with four shards, and without the topic. The settings are names and values in turn. */
    static WorkQueue cluster(int brokers, String... settings) {
        return new WorkQueue(builder(brokers, settings).start());
    }

    private static SimulatedCluster.Builder builder(int brokers, String... settings) {
        List<String> roles = new ArrayList<>(Collections.nCopies(brokers, "broker"));
        roles.add("controller");
        return ClusterDriver.simulated(1).roles(roles.toArray(String[]::new)).shards(4)
                .config("offsets.topic.num.partitions", "1").config("share.coordinator.state.topic.num.partitions", "1")
                .configs(pairs(settings));
    }

    /** Like {@link #simple}, with the users {@code admin} and {@code other}. Requests are those of the first. */
    static WorkQueue withSasl(String... settings) {
        SimulatedCluster.Builder builder = builder(1,
                "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN").authenticateAs(authentication("admin"));
        for (String listener : List.of("plaintext", "controller")) {
            builder.config("listener.name." + listener + ".plain.sasl.jaas.config", "org.apache.kafka.common.security"
                    + ".plain.PlainLoginModule required username=admin password=x user_admin=x user_other=x;");
        }
        return new WorkQueue(builder.configs(pairs(settings)).start()).create(1).startAt(0);
    }

    static SaslCredentials authentication(String user) {
        return new SaslCredentials(SaslMechanism.PLAIN, user, "x", new SeededRandom(1));
    }

    /** One broker and one partition, which the group reads from offset 0. */
    static WorkQueue simple(String... settings) {
        return cluster(1, settings).create(1).startAt(0);
    }

    /** Creates the topic with a replica on each broker. */
    WorkQueue create(int partitions, String... settings) {
        return create(TopicSpec.named(TOPIC).partitions(partitions).replicationFactor(cluster.brokers().size())
                .configs(pairs(settings)));
    }

    WorkQueue create(TopicSpec topic) {
        id = cluster.createTopic(topic);
        endOffsets.clear();
        return this;
    }

    static Map<String, String> pairs(String... settings) {
        Map<String, String> map = new TreeMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            map.put(settings[i], settings[i + 1]);
        }
        return map;
    }

    Uuid id() {
        return id;
    }

    int partitions() {
        return cluster.metadata().topics().topic(TOPIC).partitionCount();
    }

    SimulatedNode leader() {
        return cluster.leaderOf(TOPIC, 0);
    }

    SimulatedNode shareCoordinator() {
        return cluster.leaderOf(STATE_TOPIC, 0);
    }

    Worker worker(String memberId) {
        return new Worker(this, memberId, leader());
    }

    /** Changes settings of the group, and waits until the brokers have them. */
    WorkQueue configure(String... settings) {
        assertEquals(ErrorCode.NONE, tryConfigure(settings));
        return pass(500);
    }

    ErrorCode tryConfigure(String... settings) {
        return cluster.call(ConfigCalls.alter(new ConfigResource(ConfigResource.GROUP, GROUP), pairs(settings),
                new AdminCall.AnyBroker())).error();
    }

    WorkQueue pass(long millis) {
        cluster.runFor(Duration.ofMillis(millis));
        return this;
    }

    /** Appends one batch of each size to partition 0. */
    WorkQueue produce(int... batchSizes) {
        IntStream.of(batchSizes).forEach(size -> produceTo(0, size));
        return this;
    }

    void produceTo(int partition, int records) {
        send(new TopicPartition(TOPIC, partition), batch(partition, records).build(), null);
    }

    /** Appends a batch in a transaction, and returns the action that commits or aborts it. */
    Consumer<Boolean> produceInTransaction(String transactionalId, int records) {
        cluster.awaitUntil(() -> leader().call(Api.FIND_COORDINATOR, 3,
                FindCoordinatorRequest.builder().keyType((byte) 1).key(transactionalId).build(),
                FindCoordinatorResponse::read).errorCode() == 0);
        pass(1_000);
        InitProducerIdResponse producer = leader().call(Api.INIT_PRODUCER_ID, 5, InitProducerIdRequest.builder()
                .transactionalId(transactionalId).transactionTimeoutMs(60_000).build(), InitProducerIdResponse::read);
        BatchBuilder batch = new BatchBuilder(new Codecs(CodecInstances.pureJava())).begin(0, Compression.NONE)
                .producer(producer.producerId(), producer.producerEpoch(), 0).transactional(true);
        send(new TopicPartition(TOPIC, 0), fill(batch, 0, records).build(), transactionalId);
        return isCommitted -> {
            assertEquals(0, leader().call(Api.END_TXN, 5, EndTxnRequest.builder().transactionalId(transactionalId)
                    .producerId(producer.producerId()).producerEpoch(producer.producerEpoch()).committed(isCommitted)
                    .build(), EndTxnResponse::read).errorCode());
            endOffsets.merge(0, 1L, Long::sum);
            pass(200);
        };
    }

    private BatchBuilder batch(int partition, int records) {
        return fill(new BatchBuilder(new Codecs(CodecInstances.pureJava())).begin(0, Compression.NONE), partition,
                records);
    }

    /** The keys repeat after ten records. */
    private BatchBuilder fill(BatchBuilder batch, int partition, int records) {
        long end = endOffsets.merge(partition, (long) records, Long::sum);
        for (long offset = end - records; offset < end; offset++) {
            batch.append(leader().machine().clock().epochMillis(), bytes("key-" + offset % 10),
                    bytes(String.valueOf(offset)));
        }
        return batch;
    }

    void send(TopicPartition partition, BufferSlice batch, String transactionalId) {
        ProduceRequest request = ProduceRequest.builder().acks((short) -1).timeoutMs(30_000)
                .transactionalId(transactionalId)
                .topicData(List.of(ProduceRequest.TopicProduceData
                        .builder().name(partition.topic()).partitionData(List.of(
                                ProduceRequest.PartitionProduceData.builder().index(partition.partition())
                                        .records(Payload.of(batch)).build()))
                        .build()))
                .build();
        assertEquals(0,
                cluster.leaderOf(partition.topic(), partition.partition()).connect().clientId("__admin_client")
                        .call(Api.PRODUCE, 12, request, ProduceResponse::read)
                        .responses().get(0).partitionResponses().get(0).errorCode());
    }

    /** Converts each record in partition 0 of a topic. */
    <T> List<T> read(String topic, Function<RecordReader, T> convert) {
        var fetched = FetchRequest.FetchTopic.builder().topic(topic)
                .partitions(List.of(FetchRequest.FetchPartition.builder().partitionMaxBytes(1_000_000).build()));
        FetchResponse response = cluster.leaderOf(topic, 0).call(Api.FETCH, 12,
                FetchRequest.builder().sessionEpoch(-1).topics(List.of(fetched.build())).build(), FetchResponse::read);
        BufferSlice bytes = ((Payload.Bytes) response.responses().get(0).partitions().get(0).records()).slice();
        BatchCursor cursor = new BatchCursor().wrap(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        RecordReader reader = new RecordReader(new Codecs(CodecInstances.pureJava()));
        List<T> records = new ArrayList<>();
        while (cursor.next() == BatchCursor.Step.BATCH) {
            for (reader.wrap(cursor.batch()); reader.next();) {
                records.add(convert.apply(reader));
            }
        }
        return records;
    }

    private static BufferSlice bytes(String text) {
        return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(BufferSlice bytes) {
        return bytes == null ? null : new String(bytes.toByteArray(), StandardCharsets.UTF_8);
    }

    void deleteRecordsBefore(long offset) {
        cluster.allowDeleteRecords(TOPIC);
        var partition = DeleteRecordsRequest.DeleteRecordsPartition.builder().offset(offset).build();
        var topic =
                DeleteRecordsRequest.DeleteRecordsTopic.builder().name(TOPIC).partitions(List.of(partition)).build();
        leader().call(Api.DELETE_RECORDS, 2, DeleteRecordsRequest.builder().timeoutMs(0).topics(List.of(topic)).build(),
                DeleteRecordsResponse::read);
    }

    /** Sends a request to the group's coordinator, and again while that is not ready. */
    <T extends WireMessage> T ask(Api api, WireMessage request, RequestReader<T> reader, ToIntFunction<T> error) {
        List<T> responses = new ArrayList<>();
        cluster.awaitUntil("the coordinator responds to " + api, () -> {
            responses.add(0, cluster.coordinatorOf(GROUP).call(api, api.highestVersion(), request, reader));
            return !Set.of(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)
                    .contains(ErrorCode.forCode((short) error.applyAsInt(responses.get(0))));
        });
        return responses.get(0);
    }

    /** Sets the start offset of all partitions; -1 leaves it to {@code share.auto.offset.reset}. */
    WorkQueue startAt(long offset) {
        AlterShareGroupOffsetsResponse response = tryStartAt(offset);
        assertEquals(0, response.errorCode());
        response.responses().get(0).partitions().forEach(each -> assertEquals(0, each.errorCode()));
        return this;
    }

    AlterShareGroupOffsetsResponse tryStartAt(long offset) {
        var topic = AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic.builder().topicName(TOPIC)
                .partitions(IntStream.range(0, partitions())
                        .mapToObj(index -> AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition
                                .builder().partitionIndex(index).startOffset(offset).build())
                        .toList());
        return ask(Api.ALTER_SHARE_GROUP_OFFSETS,
                AlterShareGroupOffsetsRequest.builder().groupId(GROUP).topics(List.of(topic.build())).build(),
                AlterShareGroupOffsetsResponse::read, AlterShareGroupOffsetsResponse::errorCode);
    }

    /** The start offset and the lag of each partition that has a state, such as "3 lag 2". */
    List<String> offsets() {
        var group = DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup.builder().groupId(GROUP)
                .topics(null).build();
        return ask(Api.DESCRIBE_SHARE_GROUP_OFFSETS,
                DescribeShareGroupOffsetsRequest.builder().groups(List.of(group)).build(),
                DescribeShareGroupOffsetsResponse::read, response -> response.groups().get(0).errorCode())
                .groups().get(0).topics().stream().flatMap(topic -> topic.partitions().stream())
                .map(each -> each.startOffset() + " lag " + each.lag()).toList();
    }

    void awaitOffsets(String... expected) {
        cluster.awaitUntil("the offsets are " + List.of(expected), () -> offsets().equals(List.of(expected)),
                () -> offsets().toString());
    }

    ShareGroupHeartbeatResponse heartbeat(String memberId, int epoch) {
        return ask(Api.SHARE_GROUP_HEARTBEAT, ShareGroupHeartbeatRequest.builder().groupId(GROUP).memberId(memberId)
                .memberEpoch(epoch).subscribedTopicNames(List.of(TOPIC)).build(), ShareGroupHeartbeatResponse::read,
                ShareGroupHeartbeatResponse::errorCode);
    }

    /** Joins, and waits until the member has so many partitions. */
    void join(String memberId, int partitions) {
        cluster.awaitUntil(memberId + " has " + partitions + " partitions", () -> heartbeat(memberId, 0).assignment()
                .topicPartitions().stream().mapToInt(topic -> topic.partitions().size()).sum() == partitions);
    }

    ErrorCode deleteGroup() {
        return ErrorCode
                .forCode(ask(Api.DELETE_GROUPS, DeleteGroupsRequest.builder().groupsNames(List.of(GROUP)).build(),
                        DeleteGroupsResponse::read, response -> response.results().get(0).errorCode()).results().get(0)
                        .errorCode());
    }

    /** Calls the share coordinator for partition 0, as a broker does. */
    <Q extends WireMessage, A extends WireMessage> StateItem call(StateApi<Q, A> api, ShareState sent) {
        Q request = api.request(GROUP, List.of(StateItem.of(new TopicPartitionId(id, 0), sent)));
        return api
                .results(shareCoordinator().call(api.api(), api.api().highestVersion(), request, api.responseReader()))
                .get(0);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
