package dev.seedlog.specs.broker.real;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.RealClusterNode;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;

/** Gives each test a real {@link ClusterDriver} of one node, for Kafka's own clients. */
public abstract class RealSingleNodeTest {

    private static final int SHARDS = Integer.getInteger("seedlog.test.shards", 1);

    protected RealCluster cluster;
    protected RealClusterNode node;

    @Parameter
    private int shards = SHARDS;

    /** The numbers of shards for {@code OnOneAndThreeShards}. */
    static IntStream shardCounts() {
        return IntStream.of(SHARDS, 3).distinct();
    }

    /** The settings that all tests of a class need. */
    protected Map<String, String> config() {
        return Map.of();
    }

    @BeforeEach
    final void startCluster() {
        cluster = ClusterDriver.real().shards(shards).config("group.initial.rebalance.delay.ms", "0")
                .configs(config()).start();
        node = cluster.node(1);
    }

    @AfterEach
    final void closeCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
