package dev.seedlog.specs.cluster.security;

import static dev.seedlog.specs.cluster.TopicRequests.metadataOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The addresses on which nodes listen, and those that clients get. */
class ListenerSettingsTest {

    private static HostPort told(SimulatedCluster cluster, int port) {
        MetadataResponse.MetadataResponseBroker broker = cluster.call(new HostPort("broker", port), Api.METADATA, 12,
                MetadataRequest.builder().topics(null).build(), MetadataResponse::read).brokers().get(0);
        return new HostPort(broker.host(), broker.port());
    }

    @Test
    void clientsGetTheAddressesOfTheirListener() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(1)
                .config("listeners", "INSIDE://broker:9092,OUTSIDE://broker:9094,CONTROLLER://broker:9093")
                .config("advertised.listeners", "INSIDE://broker:9092,OUTSIDE://public:19094")
                .config("listener.security.protocol.map",
                        "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .config("inter.broker.listener.name", "INSIDE").start()) {
            assertEquals(new HostPort("broker", 9092), told(cluster, 9092));
            assertEquals(new HostPort("public", 19_094), told(cluster, 9094));
        }
    }

    /** Otherwise each node would look for the others on its own host. */
    @Test
    void listenersWithoutAHostUseTheLocalHostName() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(3).brokers(3)
                .config("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093").start()) {
            assertEquals(List.of("node-1", "node-2", "node-3"), metadataOf(cluster.node(2)).brokers().stream()
                    .map(MetadataResponse.MetadataResponseBroker::host).sorted().toList());
            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3).minInsyncReplicas(3));
            topic.produceAll(1, 3);
        }
    }

    /** The address of the other listener does not exist, so replication needs the configured one. */
    @Test
    void brokersReachEachOtherByTheirOwnListener() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(2).brokers(2)
                .config("listeners", "PLAINTEXT://node-{id}:9092,SECOND://node-{id}:9094,CONTROLLER://node-{id}:9093")
                .config("advertised.listeners", "PLAINTEXT://nowhere:1,SECOND://node-{id}:9094")
                .config("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SECOND:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .config("inter.broker.listener.name", "SECOND").start()) {
            // An admin client would follow the advertised address.
            WireMessage creation =
                    TopicCalls.create("orders", 1, (short) 2, Map.of("min.insync.replicas", "2")).request((short) 7);
            cluster.node(1).call(Api.CREATE_TOPICS, 7, creation, CreateTopicsResponse::read);
            TopicClient.of(cluster, "orders").produceAll(cluster.leaderOf("orders", 0).id(), 3);
        }
    }
}
