package dev.seedlog.specs.cluster.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The effects of the settings for the start and the shutdown of a node. */
class LifecycleSettingsTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBrokerHandsOverItsPartitionsIfEnabled(boolean isEnabled) {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).roles("controller", "broker", "broker")
                .config("controlled.shutdown.enable", String.valueOf(isEnabled)).topic("orders", 1, 2).start()) {
            int stopped = cluster.leaderOf("orders", 0).stop().id();

            cluster.awaitLeaderOtherThan("orders", 0, stopped);

            assertEquals(isEnabled, cluster.metadata().cluster().broker(stopped).inControlledShutdown());
        }
    }

    @Test
    void onlyAControllerCanJoinTheVoters() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(3).roles("controller", "broker").start()) {
            String key = "controller.quorum.auto.join.enable";
            assertThrows(ConfigException.class, cluster.node(2).config(key, "true")::nodeConfig);
            cluster.node(2).config(key, null);
        }
    }

    @Test
    void aStartThatTakesTooLongFails() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(2).roles("controller", "broker")
                .config("server.max.startup.time.ms", "10000").start()) {
            cluster.runFor(Duration.ofSeconds(20));
            SimulatedNode broker = cluster.node(2).stop();
            cluster.node(1).stop();

            broker.start().awaitExit();

            assertTrue(broker.exitReason().contains("server.max.startup.time.ms=10000"), broker.exitReason());
        }
    }
}
