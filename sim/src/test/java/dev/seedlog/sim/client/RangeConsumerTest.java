package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.produce.Partitioner;
import dev.seedlog.client.produce.Producer;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.client.range.RangeConsumer;
import dev.seedlog.client.range.RangeListener;
import dev.seedlog.client.range.RangeSettings;
import dev.seedlog.env.Timer;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Partitioned records and a {@link RangeConsumer} in a simulated cluster whose broker restarts. */
class RangeConsumerTest {

    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 300;
    private static final FetcherSettings FETCHING = new FetcherSettings(500, 1, 1 << 20, 20_000, true, 50_000_000);

    private final SimulatedCluster cluster = TestClients.singleBroker().topic(TOPIC, PARTITIONS, 1).start();
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final SortedMap<TopicPartition, Long> starts = new TreeMap<>();
    private final SortedMap<TopicPartition, Long> ends = new TreeMap<>();

    @BeforeEach
    void produce() {
        List<ProducerRecord> records = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            records.add(new ProducerRecord(i, ProducerRecord.ANY_PARTITION, 1_000, null, BufferSlice.of(new byte[999]),
                    List.of(new RecordHeader(String.valueOf(i), null))));
        }
        TestClients.start(cluster, "producer", (env, client) -> {
            Producer producer = new Producer(env, client, new ProducerSettings((short) -1, true, 5, 1_000, 50_000_000),
                    new BatchBuilder(codecs), new Acks());
            client.want(List.of(TOPIC));
            new Partitioner(TOPIC, Compression.NONE, env.random()).divide(records, PARTITIONS).forEach(producer::add);
        });
        cluster.stepUntil(() -> ends.values().stream().mapToLong(end -> end).sum() == RECORDS);
        assertEquals(PARTITIONS, ends.size(), "records without keys reach all partitions");
    }

    @AfterEach
    void close() {
        cluster.close();
        codecs.close();
    }

    @Test
    void membersOneAfterTheOtherGetEachRecordOnce() {
        List<String> all = new ArrayList<>(new Reader("group", 7, ends, true).awaitClosed());
        assertEquals(7, all.size());
        assertEquals(List.of(), new Reader("group", 50, ends, false).awaitClosed());
        cluster.node(1).restart().awaitServing();
        all.addAll(new Reader("group", Long.MAX_VALUE, ends, true).awaitClosed());
        assertEquals(RECORDS, all.size());
        assertEquals(RECORDS, new TreeSet<>(all).size());
    }

    @Test
    void recordsAfterTheEndAreNeitherDeliveredNorCommitted() {
        SortedMap<TopicPartition, Long> early = new TreeMap<>(ends);
        early.replaceAll((partition, end) -> 5L * partition.partition());
        assertEquals(15, new Reader("group", Long.MAX_VALUE, early, true).awaitClosed().size());
        assertEquals(RECORDS - 15, new Reader("group", Long.MAX_VALUE, ends, true).awaitClosed().size());
    }

    @Test
    void aCommittedOffsetAfterTheEndOfTheLogIsReset() {
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>(ends);
        offsets.replaceAll((partition, end) -> end + 1);
        assertEquals(ErrorCode.NONE, cluster.call(GroupCalls.commitOffsets("group", offsets)).error());
        Reader reader = new Reader("group", Long.MAX_VALUE, ends, true);
        reader.expectedResets = PARTITIONS;
        assertEquals(RECORDS, reader.awaitClosed().size());
    }

    @Test
    void anOutageIsAStallAndIdlenessIsNone() {
        Reader reader = new Reader(null, Long.MAX_VALUE, new TreeMap<>(), true);
        cluster.stepUntil(() -> reader.flushed.size() == RECORDS);
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(0, reader.stalls);
        cluster.node(1).stop();
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(PARTITIONS, reader.stalls);
        cluster.node(1).start().awaitServing();
        assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.addPartitions(TOPIC, PARTITIONS + 1)).error());
        TestClients.start(cluster, "late", (env, client) -> {
            client.want(List.of(TOPIC));
            new Producer(env, client, new ProducerSettings((short) -1, true, 5, 1_000, 50_000_000),
                    new BatchBuilder(codecs), new Acks()).add(
                            new ProducerBatch(new TopicPartition(TOPIC, PARTITIONS),
                                    Compression.NONE, 1_000, List.of(BufferSlice.EMPTY)));
        });
        cluster.stepUntil("the new partition is read", () -> reader.flushed.size() == RECORDS + 1);
    }

    @Test
    void recordsThatWaitForAnObjectStoreAreAStall() {
        cluster.node(1).config("seedlog.remote.storage.url", "s3://bucket")
                .config("seedlog.remote.storage.timeout.ms", "1000")
                .config("remote.log.manager.task.interval.ms", "100").restart().awaitServing();
        cluster.call(FeatureCalls.update(SupportedFeatures.SEEDLOG, (short) 1, FeatureCalls.Change.UPGRADE));
        assertEquals(ErrorCode.NONE, cluster.call(ConfigCalls.alterTopic(TOPIC,
                Map.of("remote.storage.enable", "true", "local.retention.ms", "1", "retention.ms", "-1"))).error());
        cluster.awaitUntil(() -> cluster.world().probes().count("tier.local.deleted") == PARTITIONS);
        cluster.world().objectStore().faults().set(StoreFault.OUTAGE, 1_000);
        Reader reader = new Reader(null, Long.MAX_VALUE, new TreeMap<>(), true);
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(PARTITIONS, reader.stalls);
        cluster.world().objectStore().clearFaults();
        cluster.awaitUntil(() -> reader.flushed.size() == RECORDS);
    }

    private final class Acks implements ProducerListener {

        @Override
        public void onSession(ProducerSession session) {
        }

        @Override
        public void onSending(ProducerBatch batch, ClientChannel channel) {
        }

        @Override
        public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
            starts.put(batch.partition(), 0L);
            ends.merge(batch.partition(), baseOffset + batch.records().size(), Math::max);
        }

        @Override
        public void onUnknown(ProducerBatch batch) {
            throw new AssertionError(batch.lastError());
        }

        @Override
        public void onRejected(ProducerBatch batch, ErrorCode why) {
            throw new AssertionError(why);
        }
    }

    /** A consumer in a process of its own. It notes the header of each record. */
    private final class Reader implements RangeListener {

        private final List<String> unflushed = new ArrayList<>();
        private final List<String> flushed = new ArrayList<>();
        private final boolean canFlush;
        private Timer start;
        private int stalls;
        private int expectedResets;
        private ErrorCode commitError;

        private Reader(String group, long maxRecords, SortedMap<TopicPartition, Long> until, boolean canFlush) {
            this.canFlush = canFlush;
            RangeSettings settings = new RangeSettings(new TreeMap<>(starts), until, maxRecords, until.isEmpty(),
                    group == null ? null : new GroupSettings(group, null, 10_000, 10_000, 1_000, GroupProtocol.RANGE,
                            true, 5_000),
                    Nanos.ofSeconds(10));
            TestClients.start(cluster, "reader", (env, client) -> {
                client.want(List.of(TOPIC));
                client.addListener(() -> {
                    if (start == null && client.view().knows(TOPIC)) {
                        start = env.timers().create("start", () -> new RangeConsumer(env, client, settings, FETCHING,
                                new RecordReader(codecs), this));
                        start.startIn(0);
                    }
                });
            });
        }

        private List<String> awaitClosed() {
            cluster.stepUntil("the consumer has closed", () -> commitError != null);
            assertEquals(ErrorCode.NONE, commitError);
            return flushed;
        }

        @Override
        public void onRecord(TopicPartition partition, RecordReader record) {
            HeaderCursor header = record.headers();
            unflushed.add(header.next() ? header.key() : "none");
        }

        @Override
        public boolean flush() {
            flushed.addAll(canFlush ? unflushed : List.of());
            unflushed.clear();
            return canFlush;
        }

        @Override
        public void onOutOfRange(TopicPartition partition, long position) {
            assertTrue(expectedResets-- > 0, partition + " lacks " + position);
        }

        @Override
        public void onTruncated(TopicPartition partition, long offset) {
            throw new AssertionError(partition + " was truncated to " + offset);
        }

        @Override
        public void onStalled(TopicPartition partition, ErrorCode error) {
            stalls++;
        }

        @Override
        public void onFailed(TopicPartition partition, ErrorCode error, String message) {
            throw new AssertionError(partition + ": " + error);
        }

        @Override
        public void onClosed(ErrorCode error) {
            commitError = error;
        }
    }
}
