package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.logging.CollectedLog;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records of {@code __transaction_state} that the transaction coordinator cannot read. */
class UnreadableTransactionsTest extends SingleNodeTest {

    private static final String TOPIC = "__transaction_state";
    private static final String KEY_OF_REFUNDS = "0000" + "0007" + "726566756e6473";
    private static final int PARTITIONS = 2;
    private static final int TIMEOUT_MS = 60_000;
    private static final int CORRUPT = CoordinatorRuntime.partitionFor("payments", PARTITIONS);

    private final CollectedLog log = new CollectedLog("LogLoad");
    private TransactionalId payments;
    private TransactionalId invoices;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("transaction.state.log.num.partitions", String.valueOf(PARTITIONS))
                .config("seedlog.internal.topics.writable", "true");
    }

    @BeforeEach
    void beginTwoTransactionalIds() {
        assertEquals(1 - CORRUPT, CoordinatorRuntime.partitionFor("invoices", PARTITIONS));
        createTopic("t", 1);
        payments = new TransactionalId(() -> client, cluster, "payments");
        invoices = new TransactionalId(() -> client, cluster, "invoices");
        assertEpoch(0, payments);
        assertEpoch(0, invoices);
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    /** Apache Kafka continues with the states before the corrupt record, and forgets all later ones. */
    @ParameterizedTest
    @CsvSource({"0009, TransactionLogValue has versions 0 to 1", "000001, TransactionLogValue.producerId at byte 2",
        "'', value version at byte 0"})
    void aCorruptRecordStopsOnlyTheCoordinatorOfItsPartition(String value, String cause) {
        // The oracle cannot check transactions against a forged record.
        cluster.allowDataLoss();
        append(KEY_OF_REFUNDS, value);
        restartWith();
        assertEpoch(1, invoices);
        assertUnavailable(payments);
        cluster.runFor(Duration.ofSeconds(30));
        assertTrue(node.isRunning());
        String expected = "ERROR Partition __transaction_state-" + CORRUPT + ": coordinator unavailable, because the"
                + " log cannot be read from offset 1: " + cause;
        assertFalse(log.lines().isEmpty());
        log.lines().forEach(line -> assertTrue(line.startsWith(expected), line));
        assertEquals(List.of(0L, 1L), DataPath.baseOffsets(DataPath.fetch(client, TOPIC, CORRUPT, 0)));
        assertEpoch(2, invoices);
    }

    @Test
    void theCoordinatorLoadsAgainAfterTheFileIsRestored() {
        node.stop();
        Runnable restore =
                node.disk().media().rot("/data/" + TOPIC + "-" + CORRUPT + "/00000000000000000000.log", 70, 0x01);
        startAgain();
        assertEpoch(1, invoices);
        assertUnavailable(payments);
        restore.run();
        cluster.runFor(Duration.ofSeconds(11));
        assertEpoch(1, payments);
    }

    /** A later version may have written it before a downgrade. */
    @Test
    void ignoresRecordsOfUnsupportedTypes() {
        append("0009" + "01", "0000");
        restartWith();
        assertEpoch(1, payments);
        assertEquals(List.of("WARN Partition __transaction_state-" + CORRUPT + ": coordinator ignores records of"
                + " unsupported types; the first is at offset 1, with type 9"), log.lines());
    }

    /** Each request gets an error immediately, after which clients search for the coordinator again. */
    private void assertUnavailable(TransactionalId id) {
        long startNanos = cluster.nowNanos();
        assertEquals(ErrorCode.NONE, id.findCoordinator());
        assertEquals(ErrorCode.NOT_COORDINATOR, id.init(TIMEOUT_MS));
        assertEquals(ErrorCode.NOT_COORDINATOR, id.add("t", 0));
        assertEquals(ErrorCode.NOT_COORDINATOR, id.end(true));
        assertTrue(cluster.nowNanos() - startNanos < Nanos.ofMillis(100));
    }

    private void assertEpoch(int epoch, TransactionalId id) {
        assertEquals(ErrorCode.NONE, id.awaitInit(TIMEOUT_MS));
        assertEquals(epoch, id.epoch());
    }

    private void append(String key, String value) {
        BatchBuilder batch = new BatchBuilder(new Codecs(CodecInstances.pureJava()), CompressionLevels.DEFAULT)
                .begin(0, Compression.NONE);
        batch.append(DataPath.NOW, bytes(key), bytes(value));
        // Kafka's tools have this client id, and may write to internal topics.
        client.clientId("__admin_client").send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest(TOPIC,
                Uuid.ZERO, CORRUPT, DataPath.ALL, batch.build().toByteArray()));
        assertEquals(0, DataPath.only(client.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read))
                .errorCode());
    }

    private static BufferSlice bytes(String hex) {
        return BufferSlice.of(HexFormat.of().parseHex(hex));
    }
}
