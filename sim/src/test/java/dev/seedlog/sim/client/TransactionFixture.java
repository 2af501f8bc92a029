package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.client.fetch.Fetcher;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.ConsumerGroupMetadata;
import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.client.txn.TransactionListener;
import dev.seedlog.client.txn.TransactionSettings;
import dev.seedlog.client.txn.TransactionalProducer;
import dev.seedlog.client.txn.TransactionalProducerState;
import dev.seedlog.env.Clock;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A broker with the topic {@code orders} of two partitions, for transactions and for single requests. */
final class TransactionFixture implements AutoCloseable {

    static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
    static final FetcherSettings FETCHING = new FetcherSettings(500, 1, 1 << 20, 1 << 20, true, 20_000_000);
    private static final long BACKOFF_NANOS = 20_000_000;

    final SimulatedCluster cluster;
    final SimulatedNode broker;
    /** Sends the requests of a client or a coordinator that arrive too late, too early or twice. */
    final SingleRequests late;
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());

    /** Uses the current protocol. */
    TransactionFixture() {
        this(2);
    }

    /** Uses a level of {@code transaction.version}: 0 for the first protocol, 2 for the second. */
    TransactionFixture(int transactionVersion) {
        this(TestClients.singleBroker(), 1, transactionVersion);
    }

    /** Uses another cluster, in which {@code orders} has this many replicas. */
    TransactionFixture(SimulatedCluster.Builder builder, int replicas, int transactionVersion) {
        cluster = builder.topic("orders", 2, replicas).config("transaction.state.log.num.partitions", "1")
                .config("producer.id.expiration.ms", "20000")
                .config("producer.id.expiration.check.interval.ms", "1000").start();
        broker = cluster.node(1);
        if (transactionVersion < 2) {
            assertEquals(ErrorCode.NONE, cluster.call(FeatureCalls.update("transaction.version",
                    (short) transactionVersion, FeatureCalls.Change.SAFE_DOWNGRADE)).error());
        }
        late = new SingleRequests(cluster, codecs, transactionVersion);
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } finally {
            codecs.close();
        }
    }

    Writer writer(String transactionalId, int timeoutMs) {
        Writer writer = new Writer(transactionalId);
        TestClients.start(cluster, "writer", (env, client) -> {
            client.want(List.of("orders"));
            writer.clock = env.clock();
            writer.producer = new TransactionalProducer(env, client,
                    new ProducerSettings((short) -1, true, 5, 1_000, BACKOFF_NANOS),
                    new TransactionSettings(transactionalId, timeoutMs, BACKOFF_NANOS),
                    new BatchBuilder(codecs, CompressionLevels.DEFAULT), writer, writer);
        });
        writer.await(TransactionalProducerState.READY);
        return writer;
    }

    /** Another client for single requests, with a connection of its own. */
    SingleRequests anotherClient() {
        return new SingleRequests(cluster, codecs, 2);
    }

    Reader reader(FetcherSettings settings) {
        Reader reader = new Reader();
        TestClients.start(cluster, "reader", (env, client) -> {
            client.want(List.of("orders"));
            Fetcher fetcher = new Fetcher(env, client, settings,
                    new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES), reader);
            fetcher.assign(PARTITION, true);
            fetcher.assign(new TopicPartition("orders", 1), true);
        });
        return reader;
    }

    /** A producer that sends each value to both partitions. */
    final class Writer implements ProducerListener, TransactionListener {
        final String transactionalId;
        TransactionalProducer producer;
        ProducerSession session;
        private Clock clock;

        private Writer(String transactionalId) {
            this.transactionalId = transactionalId;
        }

        void await(TransactionalProducerState state) {
            cluster.stepUntil(() -> producer != null && producer.state() == state);
        }

        void send(int value) {
            producer.begin();
            for (int i = 0; i < 2; i++) {
                producer.add(new ProducerBatch(new TopicPartition("orders", i), Compression.NONE,
                        clock.epochMillis(), List.of(BufferSlice.of(new byte[] {(byte) value}))));
            }
            producer.advance();
        }

        /** Commits the offset of a group in the transaction. */
        void consume(String group, long offset) {
            producer.sendOffsets(new ConsumerGroupMetadata(group, GroupGeneration.NONE, null),
                    new TreeMap<>(Map.of(PARTITION, offset)));
            producer.advance();
        }

        void end(boolean commit) {
            if (commit) {
                producer.commit();
            } else {
                producer.abort();
            }
            await(TransactionalProducerState.READY);
        }

        @Override
        public void onSession(ProducerSession next) {
            session = next;
        }

        @Override
        public void onSending(ProducerBatch batch, ClientChannel channel) {
            // The tests check the transactions instead.
        }

        @Override
        public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
            // The tests check the transactions instead.
        }

        @Override
        public void onUnknown(ProducerBatch batch) {
            // The tests check the transactions instead.
        }

        @Override
        public void onRejected(ProducerBatch batch, ErrorCode why) {
            // The tests check the transactions instead.
        }

        @Override
        public void onReady() {
            // The tests check the state instead.
        }

        @Override
        public void onCommitted() {
            // The tests check the state instead.
        }

        @Override
        public void onAborted() {
            // The tests check the state instead.
        }

        @Override
        public void onAbortable(ErrorCode why) {
            producer.abort();
        }

        @Override
        public void onStopped(ErrorCode why, boolean mayBeCommitted) {
            // The tests check the state instead.
        }
    }

    /** Records the values that it reads. */
    static final class Reader implements FetchListener {
        final List<Integer> values = new ArrayList<>();

        @Override
        public void onRecord(TopicPartition partition, RecordReader record) {
            values.add((int) record.buffer().getByte(record.valueOffset()));
        }

        @Override
        public void onFetched(TopicPartition partition, ClientChannel channel, long position, long nextPosition,
                long highWatermark) {
            // The tests only check the records.
        }

        @Override
        public void onPosition(TopicPartition partition, ClientChannel channel, long position) {
            // The tests only check the records.
        }

        @Override
        public void onOutOfRange(TopicPartition partition, ClientChannel channel, long position) {
            throw new AssertionError(partition + " has no offset " + position);
        }

        @Override
        public void onTruncated(TopicPartition partition, ClientChannel channel, long position, long next) {
            throw new AssertionError(partition + " was truncated to " + next);
        }

        @Override
        public void onCorrupt(TopicPartition partition, long position, String what) {
            throw new AssertionError(partition + " at " + position + ": " + what);
        }
    }
}
