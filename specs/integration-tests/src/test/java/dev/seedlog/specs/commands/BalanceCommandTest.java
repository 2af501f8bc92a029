package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.TopicSpec;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the balancer against a real cluster. {@code BalancerScenariosTest} has its behaviour. */
class BalanceCommandTest {
    private static RealCluster.Builder cluster() {
        return ClusterDriver.real().config("seedlog.balancer.max.disk.percent", "100")
                .config("broker.heartbeat.interval.ms", "100");
    }

    @Test
    void aPlanIsShownFollowedInterruptedAndCancelled() {
        try (RealCluster cluster = cluster().controllers(1).brokers(2).start()) {
            cluster.createTopic(TopicSpec.named("orders").replicas(2));
            assertEquals("""
                    PARTITIONS TO CHANGE  1
                    TO COPY               0 B
                    THROTTLE              50.0 MiB/s for each broker

                    BROKERS
                    BROKER  RACK  STATE            REPLICAS  PREFERRED LEADERS  SIZE
                    2       -     decommissioning  1 -> 0    1 -> 0             0 B
                    3       -     up               0 -> 1    0 -> 1             0 B

                    REASSIGNMENTS
                    TOPIC   PARTITION  FROM  TO  TO COPY  REASON
                    orders  0          2     3   0 B      evacuation
                    """, CommandRun.of(cluster, "broker decommission 2").succeeds());
            assertTrue(CommandRun.of(cluster, "topic set-replication-factor orders 2 --json").succeeds()
                    .contains("\"replicas\":{\"before\":0,\"after\":1}"));
            assertTrue(CommandRun.of(cluster, "balance status --json").succeeds().startsWith("{\"state\":\"idle\""));

            CommandRun.of(cluster, "config set --cluster seedlog.balancer.max.reassignments.per.broker=0").succeeds();
            CommandRun move = stalled(cluster, "topic reassign-partition orders 0 --to 3 --execute");
            assertTrue(CommandRun.of(cluster, "status").succeeds().contains("stalled; see 'seedlog balance status'"));
            assertCancelSays(cluster, "cancelled: move partition orders-0");
            assertEquals(ExitStatus.FAILURE, move.status());
            assertTrue(move.err().contains("it was cancelled, or replaced"), move::err);

            assertEquals(ExitStatus.INTERRUPTED,
                    stalled(cluster, "broker decommission 2 --execute").interrupt().status());
            assertCancelSays(cluster, "nothing was cancelled");
            assertCancelSays(cluster, "the decommission of broker 2 continues");
            assertTrue(CommandRun.of(cluster, "status --json").succeeds().contains("\"decommissioning\":[2]"));
            assertTrue(CommandRun.of(cluster, "broker maintenance 3 --end").succeeds().contains("was not in"));
            CommandRun.of(cluster, "config unset --cluster seedlog.balancer.max.reassignments.per.broker").succeeds();
            CommandRun.of(cluster, "balance status --wait").succeeds();
            assertEquals(List.of(3), cluster.isrOf("orders", 0));
            assertNull(cluster.metadata().cluster().broker(2));
        }
    }

    private static void assertCancelSays(RealCluster cluster, String sentence) {
        CommandRun cancel = CommandRun.of(cluster, "balance cancel");
        cancel.succeeds();
        assertTrue(cancel.err().contains(sentence), cancel::err);
    }

    private static CommandRun stalled(RealCluster cluster, String line) {
        CommandRun run = CommandRun.against(cluster.bootstrapServers()).start(line);
        cluster.awaitUntil(() -> run.err().contains("waiting: orders-0 cannot start its reassignment"));
        return run;
    }

    @Test
    void aReplicaThatIsBeingAddedAndMaintenanceLeaveTheClusterHealthy() {
        try (RealCluster cluster = cluster().controllers(1).brokers(2).config("replica.fetch.max.bytes", "100")
                .config("seedlog.balancer.throttle.bytes.per.second", "1").start()) {
            cluster.createTopic(TopicSpec.named("orders").replicas(2));
            for (int batch = 0; batch < 3; batch++) {
                CommandRun.against(cluster.bootstrapServers()).input("x".repeat(500)).run("produce orders").succeeds();
            }
            CommandRun.of(cluster, "topic set-replication-factor orders 2 --execute --detach").succeeds();
            cluster.awaitUntil(() -> CommandRun.of(cluster, "balance status").succeeds().contains("RUNNING"));

            assertTrue(CommandRun.of(cluster, "broker maintenance 2").succeeds().contains("still leads orders-0"));
            assertTrue(CommandRun.of(cluster, "status --json").succeeds()
                    .contains("\"balancer\":\"moving\",\"in_maintenance\":[2]"));
        }
    }

    @Test
    void replicasOnACordonedDiskAreReportedAndDrained(@TempDir Path first, @TempDir Path second) {
        try (RealCluster cluster = cluster().config("log.dirs", first + "," + second).start()) {
            cluster.createTopic("orders", 4, 1);
            CommandRun.of(cluster, "config set --broker 1 'cordoned.log.dirs=" + first + "'").succeeds();
            cluster.awaitUntil(() -> CommandRun.of(cluster, "balance").out().contains("CORDONED LOG DIRECTORIES"));
            assertTrue(CommandRun.of(cluster, "balance --execute").err().contains("--drain-cordoned moves them"));

            CommandRun.of(cluster, "balance --drain-cordoned --execute").succeeds();
            assertFalse(CommandRun.of(cluster, "balance").succeeds().contains("CORDONED"));

            CommandRun.of(cluster, "config set --broker 1 cordoned.log.dirs=*").succeeds();
            cluster.awaitUntil(() -> CommandRun.of(cluster, "balance").out().contains("CORDONED LOG DIRECTORIES"));
            assertEquals(ExitStatus.FAILURE, CommandRun.of(cluster, "balance --drain-cordoned --execute").status());
        }
    }

    @Test
    void theStatusExplainsWhyAManualReassignmentWaits() {
        try (RealCluster cluster = cluster().controllers(1).brokers(2).start()) {
            cluster.createTopic(TopicSpec.named("orders").replicas(2));
            cluster.node(3).stop();
            cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(3)));

            cluster.awaitUntil(() -> CommandRun.of(cluster, "balance status").succeeds().replaceAll(" +", " ")
                    .contains("orders 0 3 2 broker 3, which is down"));
        }
    }

    @Test
    void mistakesAndMissingPermissionsGetOneSentence() {
        try (RealCluster cluster = cluster().config("allow.everyone.if.no.acl.found", "true")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start()) {
            CommandRun.of(cluster, "balance --execute cancel").fails(ExitStatus.USAGE,
                    "put the options after 'cancel'");
            CommandRun.of(cluster, "balance --detach").fails(ExitStatus.USAGE, "--detach needs --execute");
            CommandRun.of(cluster, "broker maintenance 9").fails(ExitStatus.FAILURE, "There is no broker 9");
            CommandRun.of(cluster, "broker decommission 1 --execute").fails(ExitStatus.FAILURE, "0 brokers remain");

            CommandRun.of(cluster, "acl create -u * -o describe -o cluster-action --cluster").succeeds();
            cluster.awaitUntil(() -> CommandRun.of(cluster, "balance").status() != ExitStatus.OK);

            for (String line : List.of("balance", "balance cancel", "broker decommission 1", "broker maintenance 1")) {
                CommandRun.of(cluster, line).fails(ExitStatus.FAILURE, "CLUSTER_AUTHORIZATION_FAILED");
            }
            CommandRun.of(cluster, "balance status").succeeds();
        }
    }
}
