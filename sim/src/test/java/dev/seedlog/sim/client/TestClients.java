package dev.seedlog.sim.client;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.sim.cluster.ClientProgram;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.wire.Api;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Client processes that run the code of a test, against a single broker or a fake of it. */
public final class TestClients {

    private static final List<HostPort> BROKER = List.of(new HostPort("broker", 9092));

    private TestClients() {
    }

    /** A single broker on which groups form quickly. */
    static SimulatedCluster.Builder singleBroker() {
        return ClusterDriver.simulated(1).config("offsets.topic.num.partitions", "1")
                .config("group.initial.rebalance.delay.ms", "100");
    }

    /** Starts a client on a host of its own. */
    public static SimNode start(SimulatedCluster cluster, String name, BiConsumer<ShardEnv, ClusterClient> onStart) {
        return start(cluster, name, Map.of(), onStart);
    }

    /** Starts a client that uses at most these versions of some APIs. */
    static SimNode start(SimulatedCluster cluster, String name, Map<Api, Short> maxVersions,
            BiConsumer<ShardEnv, ClusterClient> onStart) {
        return cluster.startClient(name + "-" + cluster.world().nodes().size(),
                new ClientProgram(cluster.brokerAddresses(), settings(name, maxVersions), onStart));
    }

    /** A client of whatever listens at {@code broker:9092}. */
    static NodeProgram program(String name, Map<Api, Short> maxVersions, BiConsumer<ShardEnv, ClusterClient> onStart) {
        return new ClientProgram(BROKER, settings(name, maxVersions), onStart);
    }

    private static ClientSettings settings(String name, Map<Api, Short> maxVersions) {
        return new ClientSettings(name, Nanos.ofSeconds(10), Nanos.ofMillis(10), Nanos.ofMillis(500), maxVersions);
    }
}
