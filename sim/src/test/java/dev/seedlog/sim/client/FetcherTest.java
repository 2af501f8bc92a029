package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClusterView;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.client.fetch.Fetcher;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordReader;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.connection.ConnectionManager;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A consumer of brokers that the test controls. */
class FetcherTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final int LEADER = 1;
    private static final int FOLLOWER = 2;
    private static final int WAIT_MS = 500;
    /** The time for which a consumer reads from a follower before it asks the leader again. */
    private static final long PREFERENCE_NANOS = Nanos.ofSeconds(300);

    private final SimWorld world = new SimWorld(1);
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final List<String> heard = new ArrayList<>();
    /** The first partition of each fetch. */
    private final List<Integer> firstPartitions = new ArrayList<>();
    private int askedOfLeader;
    private long sentToFollowerNanos;
    private Fetcher fetcher;
    private ClusterView view;

    @AfterEach
    void close() {
        codecs.close();
    }

    /** Seed 252278189035: the response was treated as one of the leader, and the position was lost. */
    @Test
    void anOutOfRangeErrorOfAFollowerKeepsThePosition() {
        world.node("broker").start(1, (env, control) -> new FakeBroker(env, this::onLeaderAsked));
        world.node("follower").start(1, (env, control) -> new FakeBroker(env, this::onFollowerAsked));
        startReader(Map.of());
        assertTrue(world.runUntil(() -> heard.contains("lacks it"), 2 * PREFERENCE_NANOS));
        world.runFor(Nanos.ofSeconds(1));
        assertEquals(List.of("lacks it"), heard);
        assertEquals(5, fetcher.position(PARTITION));
        assertTrue(askedOfLeader > 1, "the leader knows what is out of range");
    }

    /** Seed 69 with real clients: a commit had an older epoch than its records. The next owner saw a truncation. */
    @Test
    void aFetchWithoutLeaderEpochsLearnsTheEpochOfItsRecords() {
        BatchBuilder batch = new BatchBuilder(codecs).begin(5, Compression.NONE).leaderEpoch(7);
        batch.append(1_000, null, BufferSlice.of(new byte[1]));
        world.node("broker").start(1,
                (env, control) -> new FakeBroker(env, () -> empty().records(Payload.of(batch.build())).build()));
        startReader(Map.of(Api.FETCH, (short) 4));
        assertTrue(world.runUntil(() -> heard.contains("record"), Nanos.ofSeconds(10)));
        assertEquals(7, view.leaderEpoch(PARTITION));
    }

    @Test
    void withoutASessionAPartitionWithRecordsMovesToTheEndOfTheRequest() {
        BatchBuilder batch = new BatchBuilder(codecs).begin(5, Compression.NONE);
        batch.append(1_000, null, BufferSlice.of(new byte[1]));
        world.node("broker").start(1,
                (env, control) -> new FakeBroker(env, () -> empty().records(Payload.of(batch.build())).build()));
        startReader(Map.of(), new TopicPartition(PARTITION.topic(), 1));
        assertTrue(world.runUntil(() -> firstPartitions.size() == 2, Nanos.ofSeconds(10)));
        assertEquals(List.of(0, 1), firstPartitions);
    }

    private void startReader(Map<Api, Short> maxVersions, TopicPartition... others) {
        FetcherSettings settings = new FetcherSettings(WAIT_MS, 1, 1 << 20, 1 << 20, false, 50_000_000).in("near");
        world.node("reader").start(1, TestClients.program("reader", maxVersions, (shard, cluster) -> {
            view = cluster.view();
            cluster.want(List.of(PARTITION.topic()));
            fetcher = new Fetcher(shard, cluster, settings,
                    new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES), new Heard());
            fetcher.assignAt(PARTITION, 5);
            List.of(others).forEach(other -> fetcher.assignAt(other, 5));
        }));
    }

    private FetchResponse.PartitionData onLeaderAsked() {
        askedOfLeader++;
        if (askedOfLeader > 1) {
            return empty().build();
        }
        sentToFollowerNanos = world.nowNanos();
        return empty().preferredReadReplica(FOLLOWER).build();
    }

    private FetchResponse.PartitionData onFollowerAsked() {
        if (world.nowNanos() - sentToFollowerNanos < PREFERENCE_NANOS) {
            return empty().build();
        }
        heard.add("lacks it");
        return empty().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()).build();
    }

    private static FetchResponse.PartitionData.Builder empty() {
        return FetchResponse.PartitionData.builder().partitionIndex(0).highWatermark(5).preferredReadReplica(-1)
                .records(Payload.EMPTY);
    }

    /** A broker that responds to each fetch after its longest wait. */
    private final class FakeBroker implements ShardProgram {
        private final ShardEnv env;
        private final Supplier<FetchResponse.PartitionData> fetched;
        private ConnectionManager host;

        private FakeBroker(ShardEnv env, Supplier<FetchResponse.PartitionData> fetched) {
            this.env = env;
            this.fetched = fetched;
        }

        @Override
        public void start() {
            ApiTable apis = new ApiTable();
            apis.serve(Api.API_VERSIONS, ApiVersionsRequest::read).needsNoPermission()
                    .handledBy((context, request) -> context.respond(ApiVersionsResponse.builder().apiKeys(
                            apis.definitions().stream().map(each -> ApiVersionsResponse.ApiVersion.builder()
                                    .apiKey(each.api().id()).minVersion(each.lowestVersion())
                                    .maxVersion(each.highestVersion()).build()).toList())
                            .build()));
            apis.serve(Api.METADATA, MetadataRequest::read)
                    .needsNoPermission()
                    .handledBy((context, request) -> context.respond(metadata()));
            apis.serve(Api.FETCH, FetchRequest::read).needsNoPermission().handledBy((context, request) -> {
                firstPartitions.add(request.topics().get(0).partitions().get(0).partition());
                env.timers().create("wait", () -> respond(context)).startIn(WAIT_MS * 1_000_000L);
            });
            host = new ConnectionManager(env, new ConnectionLimits(10_000, 10, 10, 600_000),
                    new RequestPipeline(apis, new RequestFailures(env.clock(), env.probes())));
            host.listen("PLAINTEXT", new HostPort("0.0.0.0", 9092), false);
        }

        private void respond(RequestContext context) {
            context.respond(FetchResponse.builder().responses(List.of(FetchResponse.FetchableTopicResponse.builder()
                    .topic(PARTITION.topic()).topicId(TOPIC).partitions(List.of(fetched.get())).build())).build());
        }

        private static MetadataResponse metadata() {
            return MetadataResponse.builder().brokers(List.of(broker(LEADER, "broker"), broker(FOLLOWER, "follower")))
                    .topics(List.of(MetadataResponse.MetadataResponseTopic.builder().name(PARTITION.topic())
                            .topicId(TOPIC).partitions(List.of(partition(0), partition(1)))
                            .build()))
                    .build();
        }

        private static MetadataResponse.MetadataResponsePartition partition(int index) {
            return MetadataResponse.MetadataResponsePartition.builder().partitionIndex(index).leaderId(LEADER).build();
        }

        private static MetadataResponse.MetadataResponseBroker broker(int id, String host) {
            return MetadataResponse.MetadataResponseBroker.builder().nodeId(id).host(host).port(9092).build();
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
            // It has one shard.
        }

        @Override
        public void endTurn() {
            host.endTurn();
        }

        @Override
        public void stop() {
            host.close();
        }
    }

    /** Records that the position is out of range. */
    private final class Heard implements FetchListener {
        @Override
        public void onRecord(TopicPartition partition, RecordReader record) {
            heard.add("record");
        }

        @Override
        public void onFetched(TopicPartition partition, ClientChannel channel, long position, long nextPosition,
                long highWatermark) {
            // Nothing is there.
        }

        @Override
        public void onPosition(TopicPartition partition, ClientChannel channel, long position) {
            heard.add("position " + position);
        }

        @Override
        public void onTruncated(TopicPartition partition, ClientChannel channel, long position, long next) {
            heard.add("truncated from " + position + " to " + next);
        }

        @Override
        public void onOutOfRange(TopicPartition partition, ClientChannel channel, long position) {
            heard.add("out of range");
        }

        @Override
        public void onCorrupt(TopicPartition partition, long position, String what) {
            heard.add(what);
        }
    }
}
