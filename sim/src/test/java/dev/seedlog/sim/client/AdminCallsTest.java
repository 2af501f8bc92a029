package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.UserCalls;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclFilter;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.workload.acl.WorkloadAcls;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The calls of the commands for groups, ACLs, users, configurations and status, against simulated nodes. */
class AdminCallsTest {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final TopicPartition MISSING = new TopicPartition("orders", 7);

    @Test
    void offsetsOfManyPartitionsAreCommittedAndListedTogether() {
        try (var cluster = TestClients.singleBroker().topic("orders", 2, 1).start()) {
            Map<TopicPartition, Long> offsets = Map.of(FIRST, 3L, SECOND, 0L);
            assertTrue(cluster.call(GroupCalls.commitOffsets("billing", offsets)).isOk());
            assertEquals(offsets, cluster.call(GroupCalls.committedOffsets("billing")).value());
            assertEquals(Map.of(), cluster.call(GroupCalls.committedOffsets("nobody")).value());
            assertEquals("orders-7: This broker has no such topic or partition.",
                    cluster.call(GroupCalls.commitOffsets("billing", Map.of(FIRST, 3L, MISSING, 1L))).message());
            assertEquals(Map.of(FIRST, 0L, SECOND, 0L), cluster.call(RecordCalls.offsets(cluster.node(1).address(),
                    List.of(FIRST, MISSING, SECOND), RecordCalls.LATEST)).value());
            assertEquals(ErrorCode.GROUP_ID_NOT_FOUND,
                    cluster.call(GroupCalls.describeConsumerGroup("billing")).error());
        }
    }

    @Test
    void aDeletionRemovesOnlyTheAclsThatItNames() {
        try (var cluster = TestClients.singleBroker().config("super.users", "User:ANONYMOUS")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start()) {
            AclBinding literal = WorkloadAcls.allow("bob", AclOperation.READ, ResourceType.TOPIC, "orders");
            AclBinding prefixed = WorkloadAcls.allowPrefix("bob", AclOperation.READ, ResourceType.TOPIC, "orders");
            assertTrue(cluster.call(AclCalls.create(List.of(literal, prefixed))).isOk());
            assertEquals(List.of(literal), cluster.call(AclCalls.delete(List.of(literal))).value());
            assertEquals(List.of(), cluster.call(AclCalls.delete(List.of(literal))).value());
            assertEquals(List.of(prefixed), cluster.call(AclCalls.describe(
                    new AclFilter(AclFilter.ANY, null, AclFilter.ANY, null, null, AclFilter.ANY, AclFilter.ANY)))
                    .value());
        }
    }

    @Test
    void credentialsAreCreatedListedAndDeleted() {
        try (var cluster = TestClients.singleBroker().start()) {
            var bob = new UserCalls.Credential("bob", ScramHash.SHA_256, ScramHash.MIN_ITERATIONS);
            assertTrue(cluster.call(UserCalls.upsert(bob, "secret", new byte[] {1})).isOk());
            assertEquals(List.of(bob), cluster.call(UserCalls.describe(List.of())).value());
            assertEquals(List.of(), cluster.call(UserCalls.describe(List.of("carol"))).value());
            assertTrue(cluster.call(UserCalls.delete("bob", ScramHash.SHA_256)).isOk());
            assertEquals(ErrorCode.RESOURCE_NOT_FOUND,
                    cluster.call(UserCalls.delete("bob", ScramHash.SHA_256)).error());
        }
    }

    @Test
    void eachBrokerDescribesItsConfigurationWithSources() {
        try (var cluster = ClusterDriver.simulated(1).brokers(3).start()) {
            for (var node : cluster.brokers()) {
                ConfigResource broker = ConfigResource.broker(node.id());
                AdminCall.Target target = new AdminCall.BrokerAt(node.address());
                String value = node.id() + "000000";
                assertTrue(cluster.call(ConfigCalls.alter(broker, Map.of("message.max.bytes", value), target)).isOk());
                var set = new ConfigCalls.Described("message.max.bytes", value, ConfigSource.DYNAMIC_BROKER, false,
                        false);
                cluster.awaitUntil(() -> cluster.call(ConfigCalls.describe(broker, target)).value().contains(set));
            }
        }
    }

    @Test
    void aStoppedNodeFailsItsCallsImmediatelyAndIsDescribedAsFencedAndSilent() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(3).start()) {
            HostPort address = cluster.node(3).address();
            cluster.node(3).kill();
            AdminResult<?> listed = cluster.call(GroupCalls.list(new AdminCall.BrokerAt(address)));
            assertEquals(ErrorCode.BROKER_NOT_AVAILABLE, listed.error());
            assertTrue(listed.isCertain());
            cluster.awaitUntil(() -> cluster.call(ClusterCalls.brokers(SimpleCall.ANY)).value()
                    .contains(new ClusterCalls.Broker(3, address, null, true)));
            QuorumCalls.Quorum quorum = cluster.call(QuorumCalls.describe()).value();
            assertTrue(quorum.highWatermark() > 0);
            assertTrue(quorum.voters().stream().allMatch(voter -> voter.address() != null));
        }
    }
}
