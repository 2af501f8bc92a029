package dev.seedlog.specs.cluster.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.logging.CollectedLog;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The active controller logs changes of brokers and partitions once, also if it is restarted. */
class ClusterChangesLogTest {

    private final CollectedLog log = new CollectedLog("ClusterChanges");

    @AfterEach
    void stop() {
        log.close();
    }

    @Test
    void aRestartedControllerLogsOnlyNewChanges() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(1).brokers(1).start()) {
            cluster.createTopic("first", 1, 1);
            assertEquals(1, created("first"));
            log.lines().clear();
            cluster.node(1).kill().start();
            cluster.awaitServing();
            cluster.createTopic("second", 1, 1);
            assertEquals(0, created("first"), log.lines().toString());
            assertEquals(1, created("second"));
            assertTrue(log.lines().stream().noneMatch(line -> line.startsWith("INFO Broker 2: registered")),
                    log.lines().toString());
        }
    }

    @Test
    void aLargeChangeIsSummarized() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(1).brokers(1).start()) {
            log.lines().clear();
            cluster.createTopic("large", 101, 1);
            cluster.node(2).restart();

            List<String> lines = log.lines().stream().filter(line -> line.matches("INFO .*large-.*")).toList();
            assertEquals(List.of("INFO 101 partition(s) created", "INFO 101 partition(s) went offline"),
                    lines.stream().map(line -> line.split(";")[0]).limit(2).toList());
            assertTrue(lines.size() <= 3, lines.toString());
        }
    }

    private long created(String topic) {
        return log.lines().stream().filter(line -> line.startsWith("INFO Partition " + topic + "-0: created")).count();
    }
}
