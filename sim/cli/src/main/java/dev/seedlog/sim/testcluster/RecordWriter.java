package dev.seedlog.sim.testcluster;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.produce.Partitioner;
import dev.seedlog.client.produce.Producer;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.journal.RecordRange;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a test's input records exactly once and in order, regardless of faults. Any thread may add records. */
final class RecordWriter implements ProducerListener {

    private static final ProducerSettings SETTINGS =
            new ProducerSettings((short) -1, true, 1, 4_000, Nanos.ofMillis(10));

    /** Records that are spread evenly over a period. */
    static final class Write {

        private final TopicImage topic;
        private final List<ProducerRecord> records;
        private final long gapNanos;
        private final Consumer<RecordRange> onWritten;
        private final long startNanos = System.nanoTime();
        private int sent;
        private int acknowledged;
        private @Nullable ErrorCode error;

        Write(TopicImage topic, List<ProducerRecord> records, long durationNanos, Consumer<RecordRange> onWritten) {
            this.onWritten = onWritten;
            this.topic = topic;
            this.records = records;
            this.gapNanos = durationNanos / Math.max(1, records.size());
        }
    }

    private final List<Write> unfinished = new ArrayList<>();
    private final Map<ProducerBatch, Write> inFlight = new IdentityHashMap<>();
    @LateInit
    private ShardEnv env;
    @LateInit
    private ClusterClient client;
    /** Null until the first record is due. */
    private @Nullable Producer producer;

    /** Called on the client's event loop. */
    void start(ShardEnv loop, ClusterClient started) {
        env = loop;
        client = started;
    }

    synchronized void add(Write write) {
        if (!write.records.isEmpty()) {
            unfinished.add(write);
        }
    }

    /** Called periodically on the client's event loop. */
    synchronized void sendDueRecords() {
        for (Write write : List.copyOf(unfinished)) {
            int from = write.sent;
            long elapsedNanos = System.nanoTime() - write.startNanos;
            while (write.sent < write.records.size() && write.sent * write.gapNanos <= elapsedNanos) {
                write.sent++;
            }
            if (write.sent > from) {
                send(write, write.records.subList(from, write.sent));
            }
        }
    }

    private void send(Write write, List<ProducerRecord> records) {
        if (producer == null) {
            producer =
                    new Producer(env, client, SETTINGS, new BatchBuilder(new Codecs(CodecInstances.pureJava())), this);
        }
        client.want(List.of(write.topic.name()));
        for (ProducerBatch batch : new Partitioner(write.topic.name(), Compression.NONE, env.random())
                .divide(records, write.topic.partitionCount())) {
            inFlight.put(batch, write);
            producer.add(batch);
        }
        producer.advance();
    }

    /**
     * Describes the records that have not been acknowledged yet, or returns null if there are none.
     *
     * @throws IllegalArgumentException once, if a broker has rejected a record
     */
    synchronized @Nullable String describePending(Write write) {
        if (write.error != null) {
            unfinished.remove(write);
            String message = "failed to write to topic '" + write.topic.name() + "': " + write.error + ": "
                    + write.error.message();
            if (write.error.isRetriable()) {
                throw new AssertionError(message);
            }
            throw new IllegalArgumentException(message);
        }
        return write.acknowledged == write.records.size() ? null : "Only " + write.acknowledged + " of "
                + write.records.size() + " input records have been written to topic '" + write.topic.name() + "'";
    }

    /** Like {@link #describePending(Write)}, for all writes. */
    synchronized @Nullable String describePending() {
        return unfinished.isEmpty() ? null : describePending(unfinished.get(0));
    }

    @Override
    public synchronized void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
        Write write = requireNonNull(inFlight.remove(batch));
        // A broker that rejects a retry as a duplicate may no longer know its offset.
        if (baseOffset >= 0) {
            long lastOffset = baseOffset + batch.records().size() - 1;
            write.onWritten.accept(new RecordRange(batch.partition(), baseOffset, lastOffset));
        }
        write.acknowledged += batch.records().size();
        if (write.acknowledged == write.records.size()) {
            unfinished.remove(write);
        }
    }

    @Override
    public synchronized void onRejected(ProducerBatch batch, ErrorCode why) {
        requireNonNull(inFlight.remove(batch)).error = why;
    }

    @Override
    public void onUnknown(ProducerBatch batch) {
        onRejected(batch, ErrorCode.REQUEST_TIMED_OUT);
    }

    @Override
    public void onSession(ProducerSession session) {
    }

    @Override
    public void onSending(ProducerBatch batch, ClientChannel channel) {
    }
}
