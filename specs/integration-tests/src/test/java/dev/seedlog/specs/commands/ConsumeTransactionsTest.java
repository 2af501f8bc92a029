package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code seedlog consume} on topics with aborted and open transactions. */
class ConsumeTransactionsTest {

    private static ClusterDriver cluster;

    @BeforeAll
    static void start() {
        cluster = ClusterDriver.real().config("transaction.state.log.num.partitions", "1").topic("open", 1, 1)
                .topic("plain", 1, 1).topic("nested", 1, 1).start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void onlyCommittedRecordsArePrintedByDefault() throws Exception {
        produce("open", "paid");
        try (var aborting = begin("aborting", "open", "aborted"); var open = begin("open", "open", "open")) {
            aborting.abortTransaction();

            assertEquals("paid\n", consume("open --until end").succeeds());
            assertEquals("paid\naborted\nopen\n", consume("open --until end --read-uncommitted").succeeds());
            open.abortTransaction();
        }
    }

    @Test
    void anOpenTransactionDoesNotSilentlyHideLaterRecords() throws Exception {
        try (var open = begin("before-plain", "plain", "first")) {
            produce("plain", "second");

            assertEquals("", consume("plain --until end --timeout 2s")
                    .fails(ExitStatus.NO_PROGRESS, "an open transaction at offset 0 of plain-0 hides").out());
            assertEquals("", consume("plain --until 1").succeeds());

            CommandRun waiting = CommandRun.against(cluster.bootstrapServers())
                    .start("consume plain --from 1 --until end");
            open.commitTransaction();
            assertEquals("second\n", waiting.succeeds());
        }
    }

    @Test
    void anOpenTransactionDoesNotSilentlyHideACommittedTransaction() throws Exception {
        try (var open = begin("outer", "nested", "outer"); var inner = begin("inner", "nested", "inner")) {
            inner.commitTransaction();
            // The marker is written after the commit's response, but before the producer's next transaction.
            inner.beginTransaction();
            inner.send(new ProducerRecord<>("nested", "next")).get();

            consume("nested --until 2 --timeout 2s").fails(ExitStatus.NO_PROGRESS, "such as offset 1");
            open.abortTransaction();
            inner.abortTransaction();
        }
    }

    private static CommandRun consume(String arguments) {
        return CommandRun.of(cluster, "consume " + arguments);
    }

    private static void produce(String topic, String value) {
        CommandRun.against(cluster.bootstrapServers()).input(value).run("produce " + topic).succeeds();
    }

    private static KafkaProducer<String, String> begin(String id, String topic, String value) throws Exception {
        var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", id),
                new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value)).get();
        return producer;
    }
}
