package dev.seedlog.sim.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.simworld.store.StoreFaults;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.extension.StoreStatus;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A cluster with the tiered topic {@code orders}, which has one partition, and the requests of its clients. Each batch
 * has one record, and a segment has ten batches. The brokers begin with 1, and the controller follows them.
 */
final class TieredTopic implements AutoCloseable {
    static final String NAME = "orders";
    static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    static final String LOCATION = "s3://bucket/cluster";
    static final int BATCH_BYTES = 100;
    static final long EARLIEST = -2;
    static final long EARLIEST_LOCAL = -4;

    private static final int VALUE_BYTES = 32;

    final SimulatedCluster cluster;
    final SimObjectStore store;
    /** The timestamps of the acknowledged batches, by offset. */
    final TreeMap<Long, Long> acknowledged = new TreeMap<>();
    private Uuid id = Uuid.ZERO;
    private long lastTimestampMs;

    private TieredTopic(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.store = cluster.world().objectStore();
    }

    /** Starts brokers without the topic. The settings are names and values in turn. */
    static TieredTopic cluster(int brokers, String... settings) {
        List<String> roles = new ArrayList<>(Collections.nCopies(brokers, "broker"));
        roles.add("controller");
        return new TieredTopic(ClusterDriver.simulated(1).roles(roles.toArray(String[]::new))
                .config("seedlog.remote.storage.url", LOCATION).config("seedlog.remote.chunk.bytes", "256")
                .config("seedlog.remote.storage.timeout.ms", "1000").config("seedlog.remote.sweep.interval.ms", "5000")
                .config("remote.log.manager.task.interval.ms", "200")
                .config("remote.log.manager.task.retry.backoff.ms", "50")
                .config("remote.log.manager.task.retry.backoff.max.ms", "500")
                .config("log.segment.delete.delay.ms", "100").configs(pairs(settings)).start());
    }

    /** Starts a broker that uploads segments without a fencing token until the faults are cleared. */
    static TieredTopic withoutFencingToken() {
        TieredTopic t = cluster(1, "remote.log.storage.system.enable", "false");
        t.fail(StoreFault.FULL).where(url -> url.contains(BucketLayout.FENCING_TOKENS));
        t.cluster.nodes().forEach(node -> node.config("remote.log.storage.system.enable", "true").restart());
        t.cluster.awaitServing();
        t.cluster.call(FeatureCalls.update(SupportedFeatures.SEEDLOG, (short) 1, FeatureCalls.Change.UPGRADE));
        return t;
    }

    /** Starts so many brokers, and creates the topic on all of them. */
    static TieredTopic on(int brokers, String... topicSettings) {
        return cluster(brokers).create(IntStream.rangeClosed(1, brokers).toArray(), topicSettings);
    }

    /** Creates the topic. By default, a replica keeps only its active segment. */
    TieredTopic create(int[] replicas, String... settings) {
        id = cluster.createTopic(TopicSpec.named(NAME).replicas(replicas).minInsyncReplicas(1)
                .config("remote.storage.enable", "true").config("internal.segment.bytes", "1000")
                .config("local.retention.bytes", "1").config("retention.ms", "-1").configs(pairs(settings)));
        acknowledged.clear();
        return this;
    }

    /** Creates the topic as {@code seedlog tier restore} does. Its start is not known before its first manifest. */
    TieredTopic createRestored(long endOffset) {
        id = cluster.call(TopicCalls.create(NAME, 1, (short) 2, pairs("remote.storage.enable", "true",
                "internal.segment.bytes", "1000", "local.retention.bytes", "1", "retention.ms", "-1",
                "seedlog.remote.restored.offsets", String.valueOf(endOffset)))).value();
        cluster.awaitUntil(() -> cluster.call(RecordCalls.offset(PARTITION, RecordCalls.LATEST)).isOk());
        acknowledged.tailMap(endOffset).clear();
        return this;
    }

    /** Creates the topic on broker 1. */
    TieredTopic create(String... settings) {
        return create(new int[] {1}, settings);
    }

    private static Map<String, String> pairs(String... settings) {
        Map<String, String> pairs = new TreeMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            pairs.put(settings[i], settings[i + 1]);
        }
        return pairs;
    }

    TieredTopic alter(String... settings) {
        AdminResult<Void> result = cluster.call(ConfigCalls.alterTopic(NAME, pairs(settings)));
        assertTrue(result.isOk(), result::toString);
        return this;
    }

    SimulatedNode leader() {
        return cluster.leaderOf(NAME, 0);
    }

    /** Whether the elected broker has compared its log with the uploads, and leads. */
    boolean isLeading() {
        return leader().metric("kafka.server:type=ReplicaManager,name=LeaderCount") > 0;
    }

    TieredTopic awaitLeading() {
        cluster.awaitUntil("the elected broker leads", () -> {
            boolean isLeading = isLeading();
            // Collecting metrics costs more than simulating this time.
            runFor(isLeading ? 0 : 100);
            return isLeading;
        });
        return this;
    }

    long nowMs() {
        return cluster.node(1).machine().clock().epochMillis();
    }

    void runFor(long durationMs) {
        cluster.runFor(Duration.ofMillis(durationMs));
    }

    /** Appends records with growing timestamps of about now. */
    TieredTopic produce(int count) {
        for (int i = 0; i < count; i++) {
            lastTimestampMs = Math.max(lastTimestampMs + 1, nowMs());
            produce(Batches.at(lastTimestampMs));
        }
        return this;
    }

    /** Appends a batch with acks=all, and returns its offset. */
    long produce(Batches batch) {
        long offset = produce(NAME, batch);
        acknowledged.put(offset, new RecordBatch().wrap(batch.records(1, VALUE_BYTES), 0).maxTimestamp());
        return offset;
    }

    /** The same for any topic with the same leader. */
    long produce(String topic, Batches batch) {
        return produce(topic, batch, 1, (short) -1);
    }

    /** Appends batches with acks=1, which consumers are not expected to read. */
    TieredTopic produceUnreplicated(int batches, int recordsPerBatch) {
        IntStream.range(0, batches).forEach(i -> produce(NAME, Batches.at(nowMs()), recordsPerBatch, (short) 1));
        return this;
    }

    private long produce(String topic, Batches batch, int records, short acks) {
        awaitLeading();
        UnsafeBuffer bytes = batch.records(records, VALUE_BYTES);
        var partition = ProduceRequest.PartitionProduceData.builder()
                .records(Payload.of(new BufferSlice(bytes, 0, bytes.capacity()))).build();
        var request = ProduceRequest.builder().acks(acks).timeoutMs(30_000)
                .transactionalId(new RecordBatch().wrap(bytes, 0).isTransactional() ? "writer" : null)
                .topicData(List.of(
                        ProduceRequest.TopicProduceData.builder().name(topic).partitionData(List.of(partition))
                                .build()))
                .build();
        var response = leader().call(Api.PRODUCE, 9, request, ProduceResponse::read).responses().get(0)
                .partitionResponses().get(0);
        assertEquals(ErrorCode.NONE, ErrorCode.forCode(response.errorCode()));
        return response.baseOffset();
    }

    /** Writes a transaction's marker, as its coordinator would. */
    void endTransaction(long producerId, boolean commits) {
        var topic = WriteTxnMarkersRequest.WritableTxnMarkerTopic.builder().name(NAME)
                .partitionIndexes(IntList.of(0)).build();
        leader().call(Api.WRITE_TXN_MARKERS, 1, WriteTxnMarkersRequest.builder()
                .markers(List.of(WriteTxnMarkersRequest.WritableTxnMarker.builder().producerId(producerId)
                        .transactionResult(commits)
                        .topics(List.of(topic)).build()))
                .build(), WriteTxnMarkersResponse::read);
    }

    /** A read_committed fetch for one byte. */
    static FetchRequest fetchRequest(long offset, int maxWaitMs) {
        return fetchRequest(offset, -1, maxWaitMs);
    }

    private static FetchRequest fetchRequest(long offset, int lastEpoch, int maxWaitMs) {
        var partition = FetchRequest.FetchPartition.builder().fetchOffset(offset).lastFetchedEpoch(lastEpoch)
                .partitionMaxBytes(1_000_000).build();
        var topic = FetchRequest.FetchTopic.builder().topic(NAME).partitions(List.of(partition)).build();
        return FetchRequest.builder().maxBytes(1_000_000).minBytes(1).maxWaitMs(maxWaitMs).isolationLevel((byte) 1)
                .sessionEpoch(-1).topics(List.of(topic)).build();
    }

    /** Sends a fetch that waits only as long as the broker makes it. */
    FetchResponse.PartitionData fetch(SimulatedNode broker, long offset) {
        return send(broker, fetchRequest(offset, 0));
    }

    /** Fetches from the leader as a consumer whose last record has this leader epoch. */
    FetchResponse.PartitionData fetchAfter(int lastEpoch, long offset) {
        return fetchAfter("", lastEpoch, offset);
    }

    /** The same for a consumer in a rack. */
    FetchResponse.PartitionData fetchAfter(String rack, int lastEpoch, long offset) {
        return send(leader(), fetchRequest(offset, lastEpoch, 0).toBuilder().rackId(rack).build());
    }

    /** The same for a consumer that fetches from the given replica. */
    FetchResponse.PartitionData fetchAfter(SimulatedNode broker, int lastEpoch, long offset) {
        return send(broker, fetchRequest(offset, lastEpoch, 0));
    }

    /** Sends the leader the OffsetForLeaderEpoch request with which a consumer validates its position. */
    OffsetForLeaderEpochResponse.EpochEndOffset endOffsetFor(int leaderEpoch) {
        var partition = OffsetForLeaderEpochRequest.OffsetForLeaderPartition.builder().leaderEpoch(leaderEpoch).build();
        var topic = OffsetForLeaderEpochRequest.OffsetForLeaderTopic.builder().topic(NAME)
                .partitions(List.of(partition)).build();
        var request = OffsetForLeaderEpochRequest.builder().replicaId(-1).topics(List.of(topic)).build();
        return leader().call(Api.OFFSET_FOR_LEADER_EPOCH, 4, request, OffsetForLeaderEpochResponse::read).topics()
                .get(0).partitions().get(0);
    }

    private static FetchResponse.PartitionData send(SimulatedNode broker, FetchRequest request) {
        return broker.call(Api.FETCH, 12, request, FetchResponse::read).responses().get(0).partitions().get(0);
    }

    /** Visits the batches of a response. */
    static void forEachBatch(FetchResponse.PartitionData data, Consumer<RecordBatch> visitor) {
        if (data.records() instanceof Payload.Bytes bytes) {
            BufferSlice slice = bytes.slice();
            BatchCursor cursor = new BatchCursor().wrap(slice.buffer(), slice.offset(), slice.lengthBytes());
            while (cursor.next() == BatchCursor.Step.BATCH) {
                assertTrue(cursor.batch().isCrcValid());
                visitor.accept(cursor.batch());
            }
        }
    }

    /** Expects that a consumer gets exactly the acknowledged records from an offset on. */
    void expectReadsFrom(long offset) {
        TreeMap<Long, Long> read = new TreeMap<>();
        long[] next = {offset};
        cluster.awaitUntil("a consumer reads to the end", () -> {
            for (long before = -1; before != next[0];) {
                before = next[0];
                forEachBatch(fetch(leader(), before), batch -> {
                    next[0] = batch.nextOffset();
                    if (!batch.isControl()) {
                        read.put(batch.baseOffset(), batch.maxTimestamp());
                    }
                });
            }
            return next[0] > acknowledged.lastKey();
        }, () -> "it is at offset " + next[0]);
        assertEquals(acknowledged.tailMap(offset), read);
    }

    ListOffsetsResponse.ListOffsetsPartitionResponse listOffset(long timestamp, int timeoutMs) {
        awaitLeading();
        var partition = ListOffsetsRequest.ListOffsetsPartition.builder().timestamp(timestamp).build();
        var topic = ListOffsetsRequest.ListOffsetsTopic.builder().name(NAME).partitions(List.of(partition)).build();
        return leader().call(Api.LIST_OFFSETS, 11, ListOffsetsRequest.builder().replicaId(-1).timeoutMs(timeoutMs)
                .topics(List.of(topic)).build(), ListOffsetsResponse::read).topics().get(0).partitions().get(0);
    }

    long offset(long timestamp) {
        return listOffset(timestamp, 0).offset();
    }

    void awaitOffset(long timestamp, long expected) {
        cluster.awaitUntil("the offset for " + timestamp + " is " + expected, () -> offset(timestamp) == expected,
                () -> String.valueOf(offset(timestamp)));
    }

    /** The base offsets of a broker's segment files. */
    List<Long> localSegments(SimulatedNode broker) {
        String directory = broker.server().directoryOf(PARTITION);
        return directory == null ? List.of()
                : ReplicaLog.segments(broker.disk(), directory).stream().map(LogFileNames::offsetOf).toList();
    }

    /** The number of batches in the files that a broker has quarantined. */
    long quarantinedBatches(SimulatedNode broker) {
        String directory = broker.server().directoryOf(PARTITION);
        return broker.disk().names(directory, false).stream().filter(LogFileNames::isStraySegment)
                .mapToLong(name -> broker.disk().size(directory + "/" + name)).sum() / BATCH_BYTES;
    }

    /** Waits until the first segment file of each running replica begins at this offset. */
    TieredTopic awaitLocalStart(long offset) {
        cluster.metadata().topics().partition(id, 0).replicas().forEach(replica -> awaitLocalStart(offset, replica));
        return this;
    }

    TieredTopic awaitLocalStart(long offset, int brokerId) {
        SimulatedNode broker = cluster.node(brokerId);
        cluster.awaitUntil(broker + " begins at " + offset,
                () -> !broker.isRunning() || localSegments(broker).indexOf(offset) == 0,
                () -> localSegments(broker).toString());
        return this;
    }

    /** The URL of one of the partition's objects. */
    String url(String file) {
        return LOCATION + "/" + BucketLayout.partitionPrefix(PARTITION, id) + file;
    }

    /** The URLs of the partition's objects with a suffix, in the order of the log. */
    List<String> urls(String suffix) {
        return store.urls(url("")).stream().filter(url -> url.endsWith(suffix)).toList();
    }

    PartitionManifest manifest() {
        cluster.awaitUntil("the manifest exists", () -> store.read(url(BucketLayout.MANIFEST)) != null);
        return PartitionManifest.decode(store.read(url(BucketLayout.MANIFEST)));
    }

    TieredTopic awaitUploaded(long endOffset) {
        cluster.awaitUntil("the manifest ends at " + endOffset, () -> manifest().segments().endOffset() == endOffset,
                () -> manifest().segments().toString());
        return this;
    }

    /** Waits until the objects with batches are exactly those that the manifest lists. */
    void awaitOnlyListedObjects() {
        cluster.awaitUntil("only listed objects are left", () -> urls(".log").equals(manifest().segments().all()
                .stream().map(segment -> url(segment.name() + ".log")).toList())
                && urls(".index").size() == urls(".log").size(), () -> store.urls(url("")).toString());
    }

    /** Copies the objects below a prefix, by their URLs. */
    Map<String, byte[]> backUp(String prefix) {
        return store.urls(prefix).stream()
                .collect(Collectors.toMap(url -> url, store::read, (a, b) -> a, TreeMap::new));
    }

    /** Replaces the objects below a prefix with a backup, and returns those that were there. */
    Map<String, byte[]> restore(String prefix, Map<String, byte[]> backup) {
        cluster.allowCorruptObjects(NAME);
        Map<String, byte[]> replaced = backUp(prefix);
        replaced.keySet().forEach(store::delete);
        backup.forEach(store::write);
        return replaced;
    }

    /** Copies the objects of a backup that the object store is missing. */
    void copyMissing(Map<String, byte[]> backup) {
        backup.keySet().stream().filter(url -> store.read(url) == null)
                .forEach(url -> store.write(url, backup.get(url)));
    }

    /** The store as {@code seedlog status} shows it for a broker. */
    StoreStatus status(SimulatedNode broker) {
        return cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(broker.address()))).value().store();
    }

    /** Waits until the leader reports a problem with these words. */
    TieredTopic awaitProblem(String words) {
        cluster.awaitUntil("a problem with '" + words + "'", () -> status(leader()).toString().contains(words),
                () -> status(leader()).toString());
        return this;
    }

    /** Does what {@code seedlog tier adopt} does. */
    TieredTopic adopt() {
        String code = awaitProblem("seedlog tier adopt").status(leader()).adoptionCode();
        assertTrue(cluster.call(ConfigCalls.alter(ConfigResource.ALL_BROKERS,
                Map.of("seedlog.remote.storage.adopt", code), SimpleCall.ANY)).isOk());
        cluster.awaitUntil("the store is adopted", () -> health("StoreCheckFailing") == 0);
        return this;
    }

    /** Injects a fault into all subsequent object store requests. */
    StoreFaults fail(StoreFault fault) {
        return store.faults().set(fault, 1_000);
    }

    /** A gauge or the count of a meter of the topic, on the leader. */
    long metric(String name) {
        return (long) leader().metric("kafka.server:type=BrokerTopicMetrics,name=" + name + ",topic=" + NAME);
    }

    /** A gauge of the tiered storage of the leader. */
    double health(String name) {
        return leader().metric("kafka.server:type=TieredStorage,name=" + name);
    }

    long hits(String probe) {
        return cluster.world().probes().count(probe);
    }

    @Override
    public void close() {
        store.clearFaults();
        cluster.close();
    }
}
