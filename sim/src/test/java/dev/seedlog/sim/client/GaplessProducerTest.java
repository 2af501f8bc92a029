package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.produce.Partitioner;
import dev.seedlog.client.produce.Producer;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gapless {@link Producer} that does not know the size limit of its topic, in a simulated cluster. */
class GaplessProducerTest implements ProducerListener {

    private static final String TOPIC = "orders";
    private static final int RECORDS = 1_000;
    private static final int NO_RECORD = -1;

    private final SimulatedCluster cluster = TestClients.singleBroker().config("message.max.bytes", "3000")
            .topic(TOPIC, 1, 1).start();
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final List<ErrorCode> rejections = new ArrayList<>();
    private int acknowledged;
    private int settled;

    @AfterEach
    void close() {
        cluster.close();
        codecs.close();
    }

    @Test
    void splitBatchesArriveOnceAndInOrderAcrossARestart() {
        produce(NO_RECORD);
        cluster.stepUntil(() -> acknowledged > RECORDS / 4);
        cluster.node(1).restart().awaitServing();
        cluster.stepUntil(() -> settled == RECORDS);

        assertEquals(RECORDS, acknowledged);
        assertEquals(RECORDS, logEndOffset());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 141, 500, RECORDS - 1})
    void theLogEndsBeforeTheRecordThatIsTooLarge(int large) {
        produce(large);
        cluster.stepUntil(() -> settled == RECORDS);
        cluster.runFor(Duration.ofSeconds(5));

        assertEquals(ErrorCode.MESSAGE_TOO_LARGE, rejections.get(0));
        assertEquals(large, acknowledged);
        assertEquals(large, logEndOffset());
    }

    private void produce(int large) {
        List<ProducerRecord> records = IntStream.range(0, RECORDS).mapToObj(number -> new ProducerRecord(number, 0,
                1_000, null, BufferSlice.of(new byte[number == large ? 4_000 : 100]), List.of())).toList();
        TestClients.start(cluster, "producer", (env, client) -> {
            Producer producer = new Producer(env, client,
                    new ProducerSettings((short) -1, true, 5, 1_000, 50_000_000, ProducerSettings.NEVER, true),
                    new BatchBuilder(codecs), this);
            client.want(List.of(TOPIC));
            new Partitioner(TOPIC, Compression.NONE, env.random()).divide(records, 1).forEach(producer::add);
        });
    }

    private long logEndOffset() {
        return cluster.call(RecordCalls.offset(new TopicPartition(TOPIC, 0), RecordCalls.LATEST, false)).value();
    }

    @Override
    public void onSession(ProducerSession session) {
    }

    @Override
    public void onSending(ProducerBatch batch, ClientChannel channel) {
    }

    @Override
    public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
        assertEquals(batch.records().get(0).number(), baseOffset);
        acknowledged += batch.records().size();
        settled += batch.records().size();
    }

    @Override
    public void onUnknown(ProducerBatch batch) {
        settled += batch.records().size();
    }

    @Override
    public void onRejected(ProducerBatch batch, ErrorCode why) {
        rejections.add(why);
        settled += batch.records().size();
    }
}
