package dev.seedlog.sim.client;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.env.Clock;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Timer;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.EndTxnResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceRequest.PartitionProduceData;
import dev.seedlog.wire.message.ProduceRequest.TopicProduceData;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;
import dev.seedlog.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import dev.seedlog.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import dev.seedlog.wire.message.TxnOffsetCommitResponse;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Sends single transactional requests to the only broker: delayed ones, repeated ones, and those of a coordinator.
 * Nothing is retried.
 */
final class SingleRequests {

    private static final TopicPartition PARTITION = TransactionFixture.PARTITION;
    /** The highest versions of clients that add partitions to transactions themselves. */
    private static final Map<Api, Short> FIRST_PROTOCOL =
            Map.of(Api.PRODUCE, (short) 11, Api.END_TXN, (short) 4, Api.ADD_PARTITIONS_TO_TXN, (short) 3);
    private static final int MAX_IN_FLIGHT = 1_000;
    private static final long LOOK_NANOS = 1_000_000;

    private final SimulatedCluster cluster;
    private final Codecs codecs;
    /** Requests that the client sends in its next turn. */
    private final Deque<Runnable> orders = new ArrayDeque<>();
    private Clock clock;
    private Timer look;
    private ClusterClient client;

    /**
     * A response that may not have arrived yet.
     *
     * @param <T> the part of it that matters
     */
    static final class Response<T> {
        private T value;
        private boolean lost;
    }

    SingleRequests(SimulatedCluster cluster, Codecs codecs, int transactionVersion) {
        this.cluster = cluster;
        this.codecs = codecs;
        TestClients.start(cluster, "late", transactionVersion < 2 ? FIRST_PROTOCOL : Map.of(), (env, started) -> {
            started.want(List.of(PARTITION.topic()));
            clock = env.clock();
            look = env.timers().create("requests", this::send);
            look.startIn(LOOK_NANOS);
            client = started;
        });
        cluster.stepUntil(() -> client != null && client.leaderChannel(PARTITION) != null);
    }

    /** Waits for a response. */
    <T> T await(Response<T> response) {
        cluster.stepUntil(() -> response.value != null || response.lost);
        if (response.lost) {
            throw new AssertionError("the connection was lost");
        }
        return response.value;
    }

    /** Sends InitProducerId without waiting. */
    Response<ErrorCode> beginInit(String transactionalId) {
        return send(Api.INIT_PRODUCER_ID, InitProducerIdRequest.builder().transactionalId(transactionalId)
                .transactionTimeoutMs(60_000).producerId(-1).producerEpoch((short) -1).build(),
                (body, version) -> ErrorCode.forCode(InitProducerIdResponse.read(body, version).errorCode()));
    }

    /** Adds {@link TransactionFixture#PARTITION} to a transaction, in the first protocol. */
    ErrorCode addPartition(String transactionalId, ProducerSession session) {
        return await(send(Api.ADD_PARTITIONS_TO_TXN, AddPartitionsToTxnRequest.builder()
                .v3AndBelowTransactionalId(transactionalId).v3AndBelowProducerId(session.producerId())
                .v3AndBelowProducerEpoch(session.epoch()).v3AndBelowTopics(List.of(AddPartitionsToTxnTopic.builder()
                        .name(PARTITION.topic()).partitions(List.of(PARTITION.partition())).build()))
                .build(),
                (body, version) -> ErrorCode.forCode(AddPartitionsToTxnResponse.read(body, version)
                        .resultsByTopicV3AndBelow().get(0).resultsByPartition().get(0).partitionErrorCode())));
    }

    /** Commits or aborts; returns the error. */
    ErrorCode end(String transactionalId, ProducerSession session, boolean commit) {
        return ErrorCode.forCode(await(beginEnd(transactionalId, session, commit)).errorCode());
    }

    /** Commits or aborts; returns the session of the next transaction, in the second protocol. */
    ProducerSession endForNext(String transactionalId, ProducerSession session, boolean commit) {
        EndTxnResponse response = await(beginEnd(transactionalId, session, commit));
        return new ProducerSession(response.producerId(), response.producerEpoch());
    }

    private Response<EndTxnResponse> beginEnd(String transactionalId, ProducerSession session, boolean commit) {
        return send(Api.END_TXN, EndTxnRequest.builder().transactionalId(transactionalId)
                .producerId(session.producerId()).producerEpoch(session.epoch()).committed(commit).build(),
                EndTxnResponse::read);
    }

    /** Uses up epochs by aborts without a transaction; returns the session with this epoch. */
    ProducerSession advanceToEpoch(short epoch, String transactionalId, ProducerSession session) {
        ProducerSession next = session;
        while (next.epoch() < epoch) {
            Response<EndTxnResponse> last = null;
            for (int i = 0; i < MAX_IN_FLIGHT && next.epoch() < epoch; i++) {
                last = beginEnd(transactionalId, next, false);
                next = new ProducerSession(next.producerId(), (short) (next.epoch() + 1));
            }
            await(last);
        }
        return next;
    }

    /** Sends a batch of a transaction; returns the partition's error. */
    ErrorCode produce(String transactionalId, ProducerSession session, int sequence) {
        return await(beginProduce(transactionalId, session, sequence));
    }

    /** Sends a batch without waiting. It belongs to no transaction if the id is null. */
    Response<ErrorCode> beginProduce(String transactionalId, ProducerSession session, int sequence) {
        BatchBuilder builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT).begin(0, Compression.NONE)
                .producer(session.producerId(), session.epoch(), sequence).transactional(transactionalId != null);
        builder.append(clock.epochMillis(), null, BufferSlice.of(new byte[] {99}));
        ProduceRequest request = ProduceRequest.builder().transactionalId(transactionalId).acks((short) -1)
                .timeoutMs(1_000).topicData(List.of(TopicProduceData.builder().name(PARTITION.topic())
                        .topicId(client.view().topicId(PARTITION.topic())).partitionData(List.of(PartitionProduceData
                                .builder().records(Payload.of(builder.build())).build()))
                        .build()))
                .build();
        return send(Api.PRODUCE, request, (body, version) -> ErrorCode.forCode(ProduceResponse.read(body, version)
                .responses().get(0).partitionResponses().get(0).errorCode()));
    }

    /** Commits an offset of {@link TransactionFixture#PARTITION} in a transaction; returns the error. */
    ErrorCode commitOffset(String transactionalId, ProducerSession session, String group, long offset) {
        return await(send(Api.TXN_OFFSET_COMMIT, TxnOffsetCommitRequest.builder().transactionalId(transactionalId)
                .groupId(group).producerId(session.producerId()).producerEpoch(session.epoch())
                .topics(List.of(TxnOffsetCommitRequestTopic.builder().name(PARTITION.topic())
                        .topicId(client.view().topicId(PARTITION.topic())).partitions(List.of(
                                TxnOffsetCommitRequestPartition.builder().committedOffset(offset).build()))
                        .build()))
                .build(),
                (body, version) -> ErrorCode.forCode(TxnOffsetCommitResponse.read(body, version).topics().get(0)
                        .partitions().get(0).errorCode())));
    }

    /** Writes a marker of the second protocol, as a coordinator does. The session has the epoch of the marker. */
    ErrorCode endMarker(TopicPartition partition, ProducerSession session, boolean commit) {
        return marker(partition, session, commit, (byte) 2);
    }

    /** Writes a marker of the first protocol, which has the epoch of its transaction. */
    ErrorCode oldMarker(TopicPartition partition, ProducerSession session, boolean commit) {
        return marker(partition, session, commit, (byte) 0);
    }

    private ErrorCode marker(TopicPartition partition, ProducerSession session, boolean commit, byte version) {
        return await(send(Api.WRITE_TXN_MARKERS, WriteTxnMarkersRequest.builder().markers(List.of(WritableTxnMarker
                .builder().producerId(session.producerId()).producerEpoch(session.epoch()).transactionResult(commit)
                .transactionVersion(version).topics(List.of(WritableTxnMarkerTopic.builder().name(partition.topic())
                        .partitionIndexes(List.of(partition.partition())).build()))
                .build())).build(),
                (body, responded) -> ErrorCode.forCode(WriteTxnMarkersResponse.read(body, responded).markers().get(0)
                        .topics().get(0).partitions().get(0).errorCode())));
    }

    /** The last stable offset of {@link TransactionFixture#PARTITION}. */
    long lastStableOffset() {
        return await(send(Api.LIST_OFFSETS, ListOffsetsRequest.builder().replicaId(-1).isolationLevel((byte) 1)
                .topics(List.of(ListOffsetsRequest.ListOffsetsTopic.builder().name(PARTITION.topic())
                        .partitions(List.of(ListOffsetsRequest.ListOffsetsPartition.builder().timestamp(-1).build()))
                        .build()))
                .build(),
                (body, version) -> ListOffsetsResponse.read(body, version).topics().get(0).partitions().get(0)
                        .offset()));
    }

    /** The committed offset of a group for {@link TransactionFixture#PARTITION}, without those in open transactions. */
    long committedOffset(String group) {
        return await(send(Api.OFFSET_FETCH, OffsetFetchRequest.builder().groups(List.of(OffsetFetchRequestGroup
                .builder().groupId(group).topics(List.of(OffsetFetchRequestTopics.builder().name(PARTITION.topic())
                        .topicId(client.view().topicId(PARTITION.topic())).partitionIndexes(List.of(0)).build()))
                .build())).build(),
                (body, version) -> OffsetFetchResponse.read(body, version).groups().get(0).topics().get(0)
                        .partitions().get(0).committedOffset()));
    }

    private <T> Response<T> send(Api api, WireMessage request, BiFunction<WireReader, Short, T> reader) {
        Response<T> response = new Response<>();
        orders.add(() -> client.leaderChannel(PARTITION).send(api, request, new ResponseHandler() {
            @Override
            public void onResponse(WireReader body, short version) {
                response.value = reader.apply(body, version);
            }

            @Override
            public void onLost(CloseReason why) {
                response.lost = true;
            }
        }));
        return response;
    }

    private void send() {
        while (!orders.isEmpty()) {
            orders.poll().run();
        }
        look.startIn(LOOK_NANOS);
    }
}
