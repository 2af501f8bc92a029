package dev.seedlog.sim.share;

import static dev.seedlog.share.AcknowledgeType.ACCEPT;
import static dev.seedlog.share.AcknowledgeType.REJECT;
import static dev.seedlog.wire.ErrorCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.share.AcknowledgeType;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.QuotaChargedField;
import dev.seedlog.wire.message.AlterClientQuotasRequest;
import dev.seedlog.wire.message.AlterClientQuotasResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dead-letter writes stay within memory limits and quotas, whatever the source records contain. */
class DeadLetterLimitsTest {

    private static final String LETTERS = "dlq.jobs";
    private static final int HUGE_BYTES = 40 << 20;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @AutoClose
    private WorkQueue q;
    private final BatchBuilder source =
            new BatchBuilder(new Codecs(CodecInstances.pureJava())).begin(0, Compression.GZIP);

    @ParameterizedTest
    @CsvSource({"key, -1/-1", "value, -1/-1", "headers, 1/1"})
    void aHugeFieldIsStreamedOverSeveralIterations(String field, String expected) {
        start();
        append(1, 0, 2);
        source.append(0, zeros(field.equals("key") ? HUGE_BYTES : 1), zeros(field.equals("value") ? HUGE_BYTES : 1),
                Collections.nCopies(field.equals("headers") ? HUGE_BYTES / 100 : 0, new RecordHeader("", zeros(100))));
        append(1, 70_000, 200_000);
        Worker worker = acquire("other");

        long beforeBytes = THREADS.getCurrentThreadAllocatedBytes();
        long slicesBefore = slices();
        assertEquals(NONE, worker.reject(0, 2));
        q.awaitOffsets("3 lag 0");
        assertTrue(THREADS.getCurrentThreadAllocatedBytes() - beforeBytes < HUGE_BYTES / 2, "allocated bytes");
        assertTrue(slices() - slicesBefore > 8, "event loop iterations");
        assertEquals(List.of("0/2", expected, "70000/200000"), lengths());
    }

    @Test
    void scatteredRecordsOfOneBatchAreCopiedInOnePass() {
        start();
        append(200, 1, 1);
        assertEquals(NONE, acquire("other").acknowledge(Worker.batch(0, 199, IntStream.range(0, 200)
                .mapToObj(offset -> offset % 2 == 0 ? REJECT : ACCEPT).toArray(AcknowledgeType[]::new))));

        q.awaitOffsets("200 lag 0");
        assertEquals(100, written());
        assertEquals(1, metric("TotalProduceRequestsPerSec"));
    }

    @Test
    void aRecordThatTheTopicRejectsDoesNotDropItsNeighbors() {
        start("cleanup.policy", "compact");
        IntStream.of(1, 2, -1, 3, -1, 4).forEach(keyBytes -> append(1, keyBytes, 1));
        assertEquals(NONE, acquire("other").reject(0, 5));

        q.awaitOffsets("6 lag 0");
        assertEquals(List.of("1/1", "2/1", "3/1", "4/1"), lengths());
    }

    @Test
    void aRecordLargerThanTheBufferIsCopiedIfTheTopicAllowsIt() {
        start("max.message.bytes", "5000000");
        append(2, 1, 4_000_000);
        assertEquals(NONE, acquire("other").reject(0, 1));

        q.awaitOffsets("2 lag 0");
        assertEquals("1/4000000", lengths().get(0));
    }

    @Test
    void theQuotaOfTheLastUserToAcquireDelaysRecordsAndDropsNone() {
        start();
        setQuota("other", 100_000);
        append(10, 1, 900_000);
        assertEquals(NONE, acquire("admin").release(0, 9));
        Worker worker = q.worker("b").as("other");
        assertEquals("0-9#2", worker.fetch());
        assertEquals(NONE, worker.reject(0, 9));

        q.pass(20_000);
        assertEquals(3, written());
        q.pass(60_000).awaitOffsets("10 lag 0");
        assertEquals(10, written());
    }

    @Test
    void theDefaultQuotaAppliesAfterARestartAndCanBeRaised() {
        start();
        setQuota("other", 1);
        append(10, 1, 900_000);
        assertEquals(NONE, acquire("other").reject(0, 9));
        setQuota(null, 1);

        q.leader().kill().start().awaitServing();
        assertEquals("", q.pass(1_000).worker("b").with(request -> request.maxWaitMs(20_000)).fetch());
        assertEquals(List.of("2 lag 8"), q.offsets());
        setQuota(null, 1e9);
        q.awaitOffsets("10 lag 0");
    }

    @Test
    void theQuotaOfTheBrokersOwnPrincipalDoesNotApply() {
        start();
        append(5, 1, 900_000);
        Worker worker = acquire("other");
        setQuota("admin", 1_000);
        assertEquals(NONE, worker.reject(0, 4));

        q.pass(5_000);
        assertEquals(5, written());
    }

    @Test
    void aClientCannotClaimThatItsRecordsWereAlreadyCharged() {
        q = WorkQueue.withSasl("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin");
        append(1, 1, 1);
        var partition = ProduceRequest.PartitionProduceData.builder().records(Payload.of(source.build())).build();
        var topic = ProduceRequest.TopicProduceData.builder().name(WorkQueue.TOPIC).partitionData(List.of(partition));
        ProduceRequest request = ProduceRequest.builder().acks((short) 1).topicData(List.of(topic.build()))
                .unknownTaggedFields(Extension.fields(new QuotaChargedField())).build();

        ProduceResponse response = q.cluster.connect(q.leader().address(), WorkQueue.authentication("other"))
                .call(Api.PRODUCE, 12, request, ProduceResponse::read);
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(),
                response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    private void start(String... topicSettings) {
        q = WorkQueue.withSasl("log.retention.ms", "-1");
        q.cluster.createTopic(TopicSpec.named(LETTERS).configs(WorkQueue.pairs(topicSettings))
                .config("errors.deadletterqueue.group.enable", "true"));
        q.configure("errors.deadletterqueue.topic.name", LETTERS, "errors.deadletterqueue.copy.record.enable", "true");
    }

    private void append(int count, int keyBytes, int valueBytes) {
        IntStream.range(0, count).forEach(index -> source.append(0, zeros(keyBytes), zeros(valueBytes)));
    }

    private static BufferSlice zeros(int lengthBytes) {
        return lengthBytes < 0 ? null : BufferSlice.of(new byte[lengthBytes]);
    }

    /** Produces the source batch, and returns a worker that has acquired all of its records. */
    private Worker acquire(String user) {
        q.send(new TopicPartition(WorkQueue.TOPIC, 0), source.build(), null);
        Worker worker = q.pass(2_000).worker("a").as(user);
        assertEquals("0-" + (source.recordCount() - 1), worker.fetch());
        return worker;
    }

    /** Sets a user's produce quota, or the default quota if the user is null. */
    private void setQuota(String user, double bytesPerSecond) {
        var entity = AlterClientQuotasRequest.EntityData.builder().entityType("user").entityName(user).build();
        var change = AlterClientQuotasRequest.OpData.builder().key("producer_byte_rate").value(bytesPerSecond).build();
        var entry = AlterClientQuotasRequest.EntryData.builder().entity(List.of(entity)).ops(List.of(change)).build();
        var request = AlterClientQuotasRequest.builder().entries(List.of(entry)).build();
        assertEquals(0, q.leader().call(Api.ALTER_CLIENT_QUOTAS, 1, request, AlterClientQuotasResponse::read).entries()
                .get(0).errorCode());
        q.pass(1_000);
    }

    private long slices() {
        return q.cluster.world().probes().count("turn.slice");
    }

    private double written() {
        return metric("RecordCount");
    }

    private double metric(String name) {
        return q.leader().metric("kafka.server:type=ShareGroupMetrics,name=DeadLetterQueue" + name);
    }

    private List<String> lengths() {
        return q.read(LETTERS, reader -> reader.keyLength() + "/" + reader.valueLength());
    }
}
