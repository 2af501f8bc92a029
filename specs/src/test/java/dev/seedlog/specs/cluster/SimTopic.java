package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import dev.seedlog.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A topic of one partition in a simulated cluster. Each batch has one record, which is identified by its timestamp. */
final class SimTopic {

    private static final int FIRST_PRODUCE_BY_ID = 13;
    private static final int FETCH_BYTES = 1_000_000;

    private final SimCluster cluster;
    private final String name;
    private final Uuid id;
    private long lastValue = 1_000;
    /** The acknowledged records. */
    final List<Long> acknowledged = new ArrayList<>();

    /** Creates the topic on these brokers. The first one leads. */
    SimTopic(SimCluster cluster, String name, int minInsync, int... brokers) {
        this(cluster, name, Map.of("min.insync.replicas", String.valueOf(minInsync)), brokers);
    }

    /** Creates the topic with these configurations. */
    SimTopic(SimCluster cluster, String name, Map<String, String> configs, int... brokers) {
        this.cluster = cluster;
        this.name = name;
        CreatableTopic topic = CreatableTopic.builder().name(name).numPartitions(-1).replicationFactor((short) -1)
                .assignments(List.of(CreatableReplicaAssignment.builder().partitionIndex(0)
                        .brokerIds(IntList.of(brokers)).build()))
                .configs(configs.entrySet().stream().map(config -> CreatableTopicConfig.builder().name(config.getKey())
                        .value(config.getValue()).build()).toList())
                .build();
        CreateTopicsResponse.CreatableTopicResult[] created = new CreateTopicsResponse.CreatableTopicResult[1];
        cluster.await("the topic is created", () -> {
            // The seed may make the controller reject valid requests.
            created[0] = cluster.call(cluster.member(brokers[0]).clients(), Api.CREATE_TOPICS, 7,
                    CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic)).build(),
                    CreateTopicsResponse::read).topics().get(0);
            return created[0].errorCode() == 0;
        });
        id = created[0].topicId();
        cluster.awaitSeen(name);
    }

    Uuid id() {
        return id;
    }

    String name() {
        return name;
    }

    /** The partition in the metadata of a broker. */
    MetadataResponse.MetadataResponsePartition seenBy(int broker) {
        MetadataResponse response = cluster.call(cluster.member(broker).clients(), Api.METADATA, 12,
                MetadataRequest.builder().topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(name)
                        .build())).build(),
                MetadataResponse::read);
        return response.topics().get(0).partitions().get(0);
    }

    /** Waits until a broker returns this leader. */
    SimTopic awaitLeader(int askedBroker, int leader) {
        cluster.await("broker " + leader + " leads", () -> seenBy(askedBroker).leaderId() == leader);
        return this;
    }

    /** Waits until a broker returns another leader, and returns its id. */
    int awaitLeaderOtherThan(int askedBroker, int old) {
        cluster.await("another leads", () -> {
            int leader = seenBy(askedBroker).leaderId();
            return leader >= 0 && leader != old;
        });
        return seenBy(askedBroker).leaderId();
    }

    /** Deletes the topic, and waits until this broker does not have it any more. */
    void delete(int broker) {
        SimCluster.Member member = cluster.member(broker);
        DeleteTopicsResponse response = cluster.call(member.clients(), Api.DELETE_TOPICS, 6,
                DeleteTopicsRequest.builder()
                        .timeoutMs(30_000).topics(List.of(DeleteTopicsRequest.DeleteTopicState.builder().name(name)
                                .build()))
                        .build(),
                DeleteTopicsResponse::read);
        assertEquals(0, response.responses().get(0).errorCode());
        cluster.await("the topic is deleted", () -> !cluster.sees(member, name));
    }

    /** Advances the log start at the leader, without waiting for its followers. */
    void deleteRecordsBefore(int leader, long offset) {
        cluster.call(cluster.member(leader).clients(), Api.DELETE_RECORDS, 2, DeleteRecordsRequest.builder()
                .timeoutMs(0).topics(List.of(DeleteRecordsRequest.DeleteRecordsTopic.builder().name(name)
                        .partitions(List.of(DeleteRecordsRequest.DeleteRecordsPartition.builder().offset(offset)
                                .build()))
                        .build()))
                .build(), DeleteRecordsResponse::read);
    }

    /** Moves the partition to other brokers, without waiting for them. */
    void reassign(Integer... brokers) {
        AlterPartitionReassignmentsResponse response = cluster.call(cluster.member(brokers[0]).clients(),
                Api.ALTER_PARTITION_REASSIGNMENTS, 0, AlterPartitionReassignmentsRequest.builder().topics(List.of(
                        ReassignableTopic.builder().name(name).partitions(List.of(
                                ReassignablePartition.builder().replicas(List.of(brokers)).build())).build()))
                        .build(),
                AlterPartitionReassignmentsResponse::read);
        assertEquals(0, response.responses().get(0).partitions().get(0).errorCode());
    }

    /** Starts to move a broker's replica to another log directory. */
    void moveTo(int broker, String directory) {
        AlterReplicaLogDirsResponse response = cluster.call(cluster.member(broker).clients(),
                Api.ALTER_REPLICA_LOG_DIRS,
                2, AlterReplicaLogDirsRequest.builder().dirs(List.of(AlterReplicaLogDir.builder().path(directory)
                        .topics(List.of(AlterReplicaLogDirTopic.builder().name(name).partitions(List.of(0)).build()))
                        .build())).build(),
                AlterReplicaLogDirsResponse::read);
        assertEquals(0, response.results().get(0).partitions().get(0).errorCode());
    }

    SimTopic awaitIsr(int askedBroker, Integer... brokers) {
        cluster.await("the ISR is " + List.of(brokers) + " and not " + seenBy(askedBroker).isrNodes(),
                () -> seenBy(askedBroker).isrNodes().stream().sorted().toList().equals(List.of(brokers)));
        return this;
    }

    /** Sends one record to a broker with acks=all. */
    ErrorCode produce(int broker) {
        return produce(broker, (short) -1);
    }

    ErrorCode produce(int broker, short acks) {
        long value = ++lastValue;
        ProduceResponse response = produce(broker, acks, 9, value);
        if (response == null) {
            return ErrorCode.NETWORK_EXCEPTION;
        }
        ErrorCode error = ErrorCode.forCode(response.responses().get(0).partitionResponses().get(0).errorCode());
        if (error == ErrorCode.NONE && acks == -1) {
            acknowledged.add(value);
        }
        return error;
    }

    private ProduceResponse produce(int broker, short acks, int version, long value) {
        var bytes = Batches.at(value).keyed().records(1, 20);
        ProduceRequest.TopicProduceData.Builder topic = version < FIRST_PRODUCE_BY_ID
                ? ProduceRequest.TopicProduceData.builder().name(name)
                : ProduceRequest.TopicProduceData.builder().topicId(id);
        return cluster.tryCall(cluster.member(broker).clients(), Api.PRODUCE, version,
                ProduceRequest.builder().acks(acks).timeoutMs(3_000).topicData(List.of(topic.partitionData(List.of(
                        ProduceRequest.PartitionProduceData.builder().index(0)
                                .records(Payload.of(new BufferSlice(bytes, 0, bytes.capacity()))).build()))
                        .build()))
                        .build(),
                ProduceResponse::read);
    }

    /** Sends a record to a broker that must reject it. */
    ProduceResponse misdirectedProduce(int broker, int version) {
        return produce(broker, (short) -1, version, ++lastValue);
    }

    /** Sends this many records, which must all be acknowledged. */
    void produceAll(int broker, int count) {
        for (int i = 0; i < count; i++) {
            assertEquals(ErrorCode.NONE, produce(broker));
        }
    }

    /** All committed records, as a consumer reads them. */
    List<Long> read(int broker) {
        List<Long> values = tryRead(broker);
        assertTrue(values != null, "broker " + broker + " does not lead");
        return values;
    }

    /**
     * Waits until a consumer reads all acknowledged records. The high watermark of a new leader may be too low at
     * first.
     */
    List<Long> awaitAllRead(int askedBroker) {
        List<Long> found = new ArrayList<>();
        cluster.await("all is read of " + acknowledged + ", not only " + found, () -> {
            int leader = seenBy(askedBroker).leaderId();
            List<Long> values = leader < 0 ? null : tryRead(leader);
            found.clear();
            found.addAll(values == null ? List.of() : values);
            return found.containsAll(acknowledged);
        });
        return found;
    }

    /** As {@link #read}, or null if the broker does not lead. */
    private List<Long> tryRead(int broker) {
        List<Long> values = new ArrayList<>();
        long offset = 0;
        while (true) {
            FetchResponse.PartitionData data = fetch(broker, offset);
            if (data.errorCode() != 0) {
                return null;
            }
            long next = offset;
            if (data.records() instanceof Payload.Bytes bytes && bytes.sizeBytes() > 0) {
                BatchCursor cursor = new BatchCursor().wrap(bytes.slice().buffer(), bytes.slice().offset(),
                        bytes.slice().lengthBytes());
                while (cursor.next() == BatchCursor.Step.BATCH) {
                    values.add(cursor.batch().maxTimestamp());
                    next = cursor.batch().nextOffset();
                }
            }
            if (next == offset) {
                return values;
            }
            offset = next;
        }
    }

    private FetchResponse.PartitionData fetch(int broker, long offset) {
        return fetch(broker, 13, offset, -1).responses().get(0).partitions().get(0);
    }

    /** Fetches without a session. */
    FetchResponse fetch(int broker, int version, long offset, int leaderEpoch) {
        return cluster.call(cluster.member(broker).clients(), Api.FETCH, version,
                FetchRequest.builder().maxWaitMs(0).minBytes(0).maxBytes(FETCH_BYTES).sessionEpoch(-1).topics(List.of(
                        FetchRequest.FetchTopic.builder().topicId(id).partitions(List.of(
                                FetchRequest.FetchPartition.builder().partition(0).fetchOffset(offset)
                                        .currentLeaderEpoch(leaderEpoch)
                                        .partitionMaxBytes(FETCH_BYTES).build()))
                                .build()))
                        .build(),
                SimTopic::readCopied);
    }

    /** The received bytes are only valid during the turn, so the records are copied. */
    private static FetchResponse readCopied(WireReader in, short version) {
        FetchResponse response = FetchResponse.read(in, version);
        if (response.responses().isEmpty()) {
            return response;
        }
        FetchResponse.PartitionData data = response.responses().get(0).partitions().get(0);
        Payload.Bytes bytes = (Payload.Bytes) data.records();
        FetchResponse.PartitionData copied =
                data.toBuilder().records(Payload.of(BufferSlice.of(bytes.slice().toByteArray()))).build();
        return response.toBuilder().responses(List.of(response.responses().get(0).toBuilder()
                .partitions(List.of(copied)).build())).build();
    }
}
