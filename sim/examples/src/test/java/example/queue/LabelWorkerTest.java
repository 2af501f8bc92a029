package example.queue;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;

/**
 * A share consumer that releases a record after each failure exhausts the record's delivery attempts during a short
 * outage, so the record is never processed.
 */
class LabelWorkerTest {

    private final List<String> labels = IntStream.range(0, 50).mapToObj(i -> "label-" + i).toList();
    private final List<String> waiting = new ArrayList<>(labels);
    private SimulatedProcess service;
    private final Printer printer = label -> {
        Thread.sleep(10);
        if (!service.isRunning()) {
            throw new IOException("the printer is down");
        }
        waiting.remove(label);
    };

    @SimulatedTest(seeds = 10, topics = "labels")
    void fixed(Simulation sim) throws Exception {
        everyLabelIsPrinted(sim, () -> LabelWorker.run(sim.bootstrapServers(), printer));
    }

    @Tag("faulty")
    @SimulatedTest(topics = "labels")
    void faulty(Simulation sim) throws Exception {
        everyLabelIsPrinted(sim, () -> FaultyLabelWorker.run(sim.bootstrapServers(), printer));
    }

    private void everyLabelIsPrinted(Simulation sim, SimulatedProcess.Main main) throws Exception {
        startAtTheBeginning(sim);
        service = sim.process("printer", () -> Thread.sleep(Long.MAX_VALUE));
        sim.process("worker-1", main);
        sim.process("worker-2", main);
        sim.feed(labels.size(), ofSeconds(15), i -> new ProducerRecord<>("labels", labels.get(i)));

        sim.injectFaults(ofSeconds(15), service);
        sim.awaitConsumed("workers", "labels");

        assertThat(waiting).as("labels that were not printed").isEmpty();
    }

    /** A new share group skips the existing records, unless the group has this setting. */
    private static void startAtTheBeginning(Simulation sim) throws Exception {
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (var admin = Admin.create(Map.of("bootstrap.servers", sim.bootstrapServers()))) {
            admin.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(earliest))).all().get();
        }
    }
}
