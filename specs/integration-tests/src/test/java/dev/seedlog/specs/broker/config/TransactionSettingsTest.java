package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.logging.CollectedLog;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.TransactionalId;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The settings of a node for transactions. */
class TransactionSettingsTest extends SingleNodeTest {

    private static final String TOPIC = "__transaction_state";

    private TransactionalId payments;

    @BeforeEach
    void createTopic() {
        createTopic("t", 1);
        payments = new TransactionalId(() -> client, cluster, "payments");
    }

    @Test
    void aTimeoutIsAtMostTheMaximum() {
        restartWith("transaction.max.timeout.ms", "5000");
        assertEquals(ErrorCode.NONE, payments.awaitInit(5_000));
        assertEquals(ErrorCode.INVALID_TRANSACTION_TIMEOUT, payments.init(5_001));
    }

    @Test
    void timeoutsAreCheckedAtThisInterval() {
        restartWith("transaction.abort.timed.out.transaction.cleanup.interval.ms", "60000");
        payments.awaitInit(1_000);
        assertEquals(ErrorCode.NONE, payments.add("t", 0));
        cluster.runFor(Duration.ofSeconds(50));
        assertEquals("Ongoing", payments.describe().transactionState());
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(1, payments.describe().producerEpoch(), "the producer is fenced");
    }

    @Test
    void idsWithoutTransactionsExpire() {
        restartWith("transactional.id.expiration.ms", "60000",
                "transaction.remove.expired.transaction.cleanup.interval.ms", "1000");
        payments.awaitInit(1_000);
        cluster.runFor(Duration.ofSeconds(55));
        assertEquals("Empty", payments.describe().transactionState());
        cluster.runFor(Duration.ofSeconds(7));
        assertEquals(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code(), payments.describe().errorCode());
    }

    @Test
    void expiredIdsAreRemovedAtThisInterval() {
        restartWith("transactional.id.expiration.ms", "1000",
                "transaction.remove.expired.transaction.cleanup.interval.ms", "60000");
        payments.awaitInit(1_000);
        cluster.runFor(Duration.ofSeconds(50));
        assertEquals("Empty", payments.describe().transactionState());
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code(), payments.describe().errorCode());
    }

    @Test
    void theTopicIsCreatedAsConfigured() {
        restartWith("transaction.state.log.num.partitions", "7", "transaction.state.log.segment.bytes", "1048576",
                "transaction.state.log.load.buffer.size", "1");
        payments.awaitInit(1_000);
        assertEquals(7, topic().partitions().size());
        assertEquals("1048576", describe(TOPIC, "segment.bytes"));
        assertEquals("compact", describe(TOPIC, "cleanup.policy"));
        restartWith();
        payments.awaitInit(1_000);
        assertEquals(1, payments.epoch(), "one batch a read loads all");
    }

    @Test
    void theTopicHasThisManyReplicas() {
        restartWith("transaction.state.log.replication.factor", "2");
        try (CollectedLog log = new CollectedLog("TopicAutoCreation")) {
            assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, payments.findCoordinator(), "there is one broker");
            assertEquals(List.of("WARN Failed to auto-create a topic, because"
                    + " transaction.state.log.replication.factor=2 cannot be met: Unable to replicate the partition 2"
                    + " time(s): only 1 broker(s) are registered and not cordoned, decommissioning or"
                    + " shutting down."),
                    log.lines());
        }
        restartWith("transaction.state.log.replication.factor", "1");
        payments.awaitInit(1_000);
        assertEquals(1, topic().partitions().get(0).replicaNodes().size());
    }

    /** The only replica of a partition is enough, so transactions work on a single node. */
    @Test
    void thisManyReplicasHaveToBeInSync() {
        restartWith("transaction.state.log.min.isr", "2");
        assertEquals(ErrorCode.NONE, payments.awaitInit(1_000));
        assertEquals("2", describe(TOPIC, "min.insync.replicas"));
    }

    private MetadataResponse.MetadataResponseTopic topic() {
        return client.call(Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name(TOPIC).build())).build(), MetadataResponse::read)
                .topics().get(0);
    }
}
