package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.cluster.TopicClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A broker restarts with a log that needs recovery or repair, and the log directory fails at one of the resulting disk
 * operations. Each operation is tried in turn. The broker must keep running, and must have every record once the disk
 * works again.
 */
@Tag("slow")
class DiskErrorsDuringRecoveryTest {
    private static final String DIRECTORY = "/more";
    private static final String LOG = DIRECTORY + "/orders-0";

    /** What has happened to the log while the broker was down. */
    enum Situation {
        LOST_TOPIC_ID(disk -> disk.lose(LOG + "/partition.metadata")),
        LOST_LOG(disk -> disk.loseDirectory(LOG)),
        LOST_FIRST_SEGMENT(disk -> disk.lose(LOG + "/00000000000000000000.log")),
        LOST_LAST_SEGMENT(disk -> disk.lose(LOG + "/00000000000000000004.log")),
        LOST_MIDDLE_SEGMENT(disk -> disk.lose(LOG + "/00000000000000000002.log")),
        ONLY_AN_UNFINISHED_COPY(disk -> {
            copyLog(disk, LOG + "." + "0".repeat(32) + "-future");
            disk.loseDirectory(LOG);
        }),
        LOG_WITHOUT_A_REPLICA(disk -> copyLog(disk, DIRECTORY + "/orders-7"));

        private final Consumer<SimDisk> setUp;

        Situation(Consumer<SimDisk> setUp) {
            this.setUp = setUp;
        }
    }

    private static void copyLog(SimDisk disk, String target) {
        disk.provide(target);
        for (String name : disk.names(LOG, false)) {
            disk.touch(target + "/" + name);
            disk.overwrite(target + "/" + name, disk.content(LOG + "/" + name));
        }
    }

    @ParameterizedTest
    @EnumSource
    void noRecordIsLostWhicheverOperationFails(Situation situation) {
        int operation = 0;
        while (recoversFromFailureAt(situation, operation)) {
            operation++;
        }
        assertTrue(operation > 0, "no disk operation has failed");
    }

    /** Returns false if the broker performed too few operations to reach the failure. */
    private static boolean recoversFromFailureAt(Situation situation, int operation) {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
                .config("log.dirs", "/data," + DIRECTORY).config("log.roll.ms", "1").start()) {
            // The first topic takes the first directory, which also has the metadata log.
            TopicClient.create(cluster, TopicSpec.named("first").replicas(1, 2));
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
            // Each segment gets two records.
            topic.produceAll(1, 5);
            SimDisk disk = cluster.node(1).disk();
            cluster.node(1).stop();
            situation.setUp.accept(disk);

            AtomicInteger operations = new AtomicInteger();
            disk.faults().where(path -> path.startsWith(DIRECTORY + "/orders-")
                    && operations.getAndIncrement() >= operation)
                    .failFileOperations(1_000).failWrites(1_000).failFlushes(1_000);
            cluster.node(1).start();
            cluster.awaitServing();
            cluster.runFor(Duration.ofSeconds(3));
            boolean hasFailed = disk.faults().failed() > 0;

            cluster.node(1).kill();
            disk.faults().clear();
            cluster.node(1).start();
            cluster.awaitServing();
            cluster.runFor(Duration.ofSeconds(3));
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            cluster.node(2).kill();
            cluster.awaitLeader("orders", 0, 1);
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
            return hasFailed;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("With a disk error at operation " + operation + ": " + e.getMessage(), e);
        }
    }
}
