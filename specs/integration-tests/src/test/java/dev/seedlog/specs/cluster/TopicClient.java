package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A producer and consumer of a topic with one partition. It sends each request once, to the broker that the test names,
 * and remembers what was acknowledged. Each batch has one record, which is identified by its timestamp.
 */
public final class TopicClient {

    private static final int FIRST_PRODUCE_BY_ID = 13;
    private static final int FETCH_BYTES = 1_000_000;
    private static final short ALL = -1;

    private final SimulatedCluster cluster;
    private final String name;
    private final Uuid id;
    private final List<Long> acknowledged = new ArrayList<>();
    private long lastTimestampMs = 1_000;

    private TopicClient(SimulatedCluster cluster, String name, Uuid id) {
        this.cluster = cluster;
        this.name = name;
        this.id = id;
    }

    /** Creates a topic and its client. Every running broker knows the topic afterwards. */
    public static TopicClient create(SimulatedCluster cluster, TopicSpec topic) {
        cluster.createTopic(topic);
        return of(cluster, topic.name());
    }

    /** Waits until every running broker knows an existing topic, and returns its client. */
    public static TopicClient of(SimulatedCluster cluster, String name) {
        TopicRequests.awaitKnownToAllBrokers(cluster, name);
        return new TopicClient(cluster, name, cluster.metadata().topics().topic(name).id());
    }

    public Uuid id() {
        return id;
    }

    public String name() {
        return name;
    }

    /** The records that were acknowledged with acks=all, in order. */
    public List<Long> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** The partition in a broker's Metadata response. */
    public MetadataResponse.MetadataResponsePartition describe(int broker) {
        return cluster.node(broker).call(Api.METADATA, 12, TopicRequests.metadataRequest(name), MetadataResponse::read)
                .topics().get(0).partitions().get(0);
    }

    /** Sends one record with acks=all. */
    public ErrorCode produce(int broker) {
        return produce(broker, ALL);
    }

    /** Sends one record. Returns {@code NETWORK_EXCEPTION} if the connection is closed without a response. */
    public ErrorCode produce(int broker, short acks) {
        try (WireClient client = cluster.node(broker).connect()) {
            ProduceResponse response = client.tryCall(Api.PRODUCE, 9, nextRecord(acks, 9), ProduceResponse::read);
            if (response == null) {
                return ErrorCode.NETWORK_EXCEPTION;
            }
            ErrorCode error = ErrorCode.forCode(response.responses().get(0).partitionResponses().get(0).errorCode());
            if (error == ErrorCode.NONE && acks == ALL) {
                acknowledged.add(lastTimestampMs);
            }
            return error;
        }
    }

    /** Sends a batch with acks=all. It does not count as {@link #acknowledged}. */
    public ErrorCode produce(int broker, BufferSlice batch) {
        ProduceResponse response = cluster.node(broker).call(Api.PRODUCE, 9, request(batch, ALL, 9),
                ProduceResponse::read);
        return ErrorCode.forCode(response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    /** Sends this many records, which must all be acknowledged. */
    public void produceAll(int broker, int count) {
        for (int i = 0; i < count; i++) {
            assertEquals(ErrorCode.NONE, produce(broker));
        }
    }

    /** Sends a record to a broker that must reject it, and returns the whole response. */
    public ProduceResponse produceInVersion(int broker, int version) {
        return cluster.node(broker).call(Api.PRODUCE, version, nextRecord(ALL, version), ProduceResponse::read);
    }

    private ProduceRequest nextRecord(short acks, int version) {
        var bytes = Batches.at(++lastTimestampMs).keyed().records(1, 20);
        return request(new BufferSlice(bytes, 0, bytes.capacity()), acks, version);
    }

    public ProduceRequest request(BufferSlice batch, short acks, int version) {
        var partition = ProduceRequest.PartitionProduceData.builder().records(Payload.of(batch)).build();
        var topic = version < FIRST_PRODUCE_BY_ID
                ? ProduceRequest.TopicProduceData.builder().name(name)
                : ProduceRequest.TopicProduceData.builder().topicId(id);
        return ProduceRequest.builder().acks(acks).timeoutMs(3_000)
                .topicData(List.of(topic.partitionData(List.of(partition)).build())).build();
    }

    /** Fetches without a session. */
    public FetchResponse fetch(int broker, int version, long offset, int leaderEpoch) {
        return cluster.node(broker).call(Api.FETCH, version, fetchRequest(offset, leaderEpoch), FetchResponse::read);
    }

    public FetchRequest fetchRequest(long offset, int leaderEpoch) {
        var partition = FetchRequest.FetchPartition.builder().fetchOffset(offset).currentLeaderEpoch(leaderEpoch)
                .partitionMaxBytes(FETCH_BYTES).build();
        var topic = FetchRequest.FetchTopic.builder().topicId(id).partitions(List.of(partition)).build();
        return FetchRequest.builder().maxBytes(FETCH_BYTES).sessionEpoch(-1).topics(List.of(topic)).build();
    }

    /** All committed records, as a consumer reads them from a broker. */
    public List<Long> read(int broker) {
        return tryRead(broker).orElseThrow(() -> new AssertionError("broker " + broker + " rejects a fetch"));
    }

    /** Reads from the leader until it returns all acknowledged records. A new leader's high watermark may lag. */
    public List<Long> awaitAllRead() {
        List<Long> found = new ArrayList<>();
        cluster.awaitUntil("a consumer reads " + acknowledged, () -> {
            found.clear();
            tryRead(cluster.leaderOf(name, 0).id()).ifPresent(found::addAll);
            return found.containsAll(acknowledged);
        }, found::toString);
        return found;
    }

    private Optional<List<Long>> tryRead(int broker) {
        List<Long> timestamps = new ArrayList<>();
        long offset = 0;
        while (true) {
            FetchResponse.PartitionData data = fetch(broker, 13, offset, -1).responses().get(0).partitions().get(0);
            if (data.errorCode() != 0) {
                return Optional.empty();
            }
            long next = offset;
            if (data.records() instanceof Payload.Bytes bytes && bytes.sizeBytes() > 0) {
                BatchCursor cursor = new BatchCursor().wrap(bytes.slice().buffer(), bytes.slice().offset(),
                        bytes.slice().lengthBytes());
                while (cursor.next() == BatchCursor.Step.BATCH) {
                    timestamps.add(cursor.batch().maxTimestamp());
                    next = cursor.batch().nextOffset();
                }
            }
            if (next == offset) {
                return Optional.of(timestamps);
            }
            offset = next;
        }
    }

    /** Advances the log start offset at the leader, without waiting for its followers. */
    public void deleteRecordsBefore(int leader, long offset) {
        var partition = DeleteRecordsRequest.DeleteRecordsPartition.builder().offset(offset).build();
        var topic = DeleteRecordsRequest.DeleteRecordsTopic.builder().name(name).partitions(List.of(partition)).build();
        var request = DeleteRecordsRequest.builder().timeoutMs(0).topics(List.of(topic)).build();
        cluster.node(leader).call(Api.DELETE_RECORDS, 2, request, DeleteRecordsResponse::read);
    }

    /** Starts to move a broker's replica to another log directory. */
    public void moveTo(int broker, String directory) {
        WireMessage request = PlacementCalls.moveToDirectory(new TopicPartition(name, 0), directory).request((short) 2);
        AlterReplicaLogDirsResponse response =
                cluster.node(broker).call(Api.ALTER_REPLICA_LOG_DIRS, 2, request, AlterReplicaLogDirsResponse::read);
        assertEquals(0, response.results().get(0).partitions().get(0).errorCode());
    }
}
