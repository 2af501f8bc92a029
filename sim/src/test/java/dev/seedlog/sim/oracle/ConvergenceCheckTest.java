package dev.seedlog.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.workload.Clients;
import dev.seedlog.sim.workload.admin.SetupProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.partition.AuditorProgram;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.engine.IoObserver;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConvergenceCheckTest {

    private static final long SECOND = 1_000_000_000;
    private static final ClientSettings CALM = new ClientSettings("calm", SECOND, SECOND, SECOND, Map.of());

    private final SimulatedCluster cluster =
            ClusterDriver.simulated(1).config("auto.create.topics.enable", "false").build();
    private final Workload workload = new Workload(cluster.brokerAddresses(), new WorkloadPlan(
            List.of(new TopicPlan("orders", 1, Map.of(), TopicPlan.Kind.TRANSACTIONAL)), List.of()),
            cluster.oracle().recorder(), CodecInstances.pureJava());
    private long pausedAtNanos;

    /** Clients whose first auditor never reaches the end of a partition, as behind an open transaction. */
    private final class Waiting implements Clients {
        @Override
        public String unfinished() {
            return null;
        }

        @Override
        public AuditorProgram auditor(boolean last) {
            AuditorProgram auditor = new AuditorProgram(workload, CALM, last);
            if (!last) {
                pauseWhenReading(auditor);
            }
            return auditor;
        }

        private void pauseWhenReading(AuditorProgram auditor) {
            cluster.world().observeIo(new IoObserver() {
                @Override
                public void afterEvent() {
                    if (pausedAtNanos == 0 && !auditor.missing().isEmpty()) {
                        pausedAtNanos = cluster.world().nowNanos();
                        cluster.world().nodes().stream().filter(node -> node.name().equals("early auditor"))
                                .forEach(SimNode::pause);
                    }
                }
            });
        }

        @Override
        public long transactionTimeoutMs() {
            return 3_000;
        }

        @Override
        public List<String> missing(Map<TopicPartition, Long> ends) {
            return List.of();
        }
    }

    @AfterEach
    void close() {
        workload.close();
    }

    /** The seconds that the reader waits until an open transaction is blamed. The topic is created late. */
    private long secondsUntilBlamed(long createdAfterSeconds) {

        cluster.node(1).start();
        cluster.world().in(createdAfterSeconds * SECOND,
                () -> cluster.world().node("setup").start(1, new SetupProgram(workload, CALM)));
        cluster.oracle().checkClients(new Waiting(), 2 * SECOND);
        cluster.oracle().awaitClients();
        List<Violation> found = cluster.oracle().violations();
        assertEquals(List.of("no-progress"), found.stream().map(Violation::kind).toList());
        assertTrue(found.get(0).what().contains("open transactions hide the end of [orders-0]"), found.get(0).what());
        return Math.round((double) (cluster.world().nowNanos() - pausedAtNanos) / SECOND);
    }

    @Test
    void aTransactionEndsWithinItsTimeoutAndOneScanOfASettledCluster() {
        assertEquals(23, secondsUntilBlamed(0));
    }

    /** Seed 20261226200638: a topic was deleted just before the faults ended. */
    @Test
    void theTimeUntilAReaderKnowsAllTopicsDoesNotCount() {
        assertEquals(23, secondsUntilBlamed(30));
    }
}
