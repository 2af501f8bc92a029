package dev.seedlog.specs.quorum;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import org.junit.jupiter.api.Test;

/** Checks that metrics can be collected at every step of a node's startup. */
class StartupMetricsTest {
    private static final String LOG = "/data/__cluster_metadata-0";

    /** Without a known committed offset, corruption is found after the log opens but before the Raft kernel exists. */
    @Test
    void metricsAreReportedWhileACorruptMetadataLogIsReplaced() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "controller").build()) {
            SimulatedNode broker = cluster.start().node(1).stop();
            broker.disk().lose("/data/replication-offset-checkpoint");
            broker.disk().lose(LOG + "/.seedlog_committed_offset");
            broker.disk().media().rot(LOG + "/00000000000000000000.log", 64, 1);
            broker.start();
            cluster.stepUntil("the broker serves", () -> {
                broker.metricReport();
                return broker.isServing();
            });
        }
    }
}
