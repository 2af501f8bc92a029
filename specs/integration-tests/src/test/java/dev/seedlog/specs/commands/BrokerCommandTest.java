package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.TopicSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code seedlog broker can-stop} against a real cluster. */
class BrokerCommandTest {

    private static void awaitRejection(RealCluster cluster, String text) {
        cluster.awaitUntil(() -> CommandRun.of(cluster, "broker can-stop 1").err().contains(text));
        CommandRun.of(cluster, "broker can-stop 1 --wait").fails(ExitStatus.FAILURE, text);
    }

    @Test
    @Tag("slow")
    void aBrokerWaitsForTheOtherReplicaButNotForALoneOne() {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(2).start()) {
            int id = cluster.brokers().get(0).id();
            var other = cluster.brokers().get(1);
            String line = "broker can-stop " + id;
            cluster.createTopic(TopicSpec.named("orders").replicas(id, other.id()).minInsyncReplicas(1));
            assertEquals("{\"node\":" + id + ",\"can_stop\":true,\"cost\":[],\"quorum\":[],\"partitions\":[]}\n",
                    CommandRun.of(cluster, line + " --json").succeeds());
            cluster.createTopic(TopicSpec.named("lone").replicas(id));

            other.stop();
            String reason = "node " + other.id() + " is down or behind, so 1 partition would be offline";
            assertEquals("""
                    NODE      %d
                    CAN STOP  no
                    COST      2 partitions would be offline

                    PARTITIONS
                    TOPIC   PARTITION  WOULD BE  LEFT IN SYNC  NEEDED  WAITS FOR NODES
                    orders  0          offline   0             1       %d
                    lone    0          offline   0             1       -
                    """.formatted(id, other.id()).lines().toList(),
                    CommandRun.of(cluster, line).fails(ExitStatus.VIOLATION, reason).out().lines().toList());
            assertEquals(ExitStatus.VIOLATION, CommandRun.of(cluster, line + " --max-wait 1ms").status());
            CommandRun waiting = CommandRun.against(cluster.bootstrapServers()).start(line + " --wait");
            cluster.awaitUntil(() -> waiting.err().contains("waiting: " + reason));
            other.start();
            assertTrue(waiting.succeeds().contains("yes; waiting would not lower the cost"), waiting::out);
        }
    }

    @Test
    @Tag("slow")
    void aWaitOutlastsTheQuorum() {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(1).start()) {
            var controller = cluster.activeController().kill();
            String line = "broker can-stop " + controller.id();
            CommandRun waiting = CommandRun.against(cluster.bootstrapServers()).start(line + " --wait");
            CommandRun interrupted = CommandRun.against(cluster.bootstrapServers()).start(line + " --wait");
            CommandRun.of(cluster, line).fails(ExitStatus.NO_PROGRESS, "no active controller responds");
            cluster.awaitUntil(() -> waiting.err().contains("no active controller responds"));
            assertEquals(ExitStatus.INTERRUPTED, interrupted.interrupt().status());
            controller.start();
            assertTrue(waiting.succeeds().contains("the quorum would lose its majority"), waiting::out);
        }
    }

    @Test
    void anUnknownNodeAndEachMissingPermissionGetOneSentence() {
        try (RealCluster cluster = ClusterDriver.real().config("allow.everyone.if.no.acl.found", "true")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start()) {
            CommandRun.of(cluster, "broker can-stop 9 --wait").fails(ExitStatus.FAILURE,
                    "cannot check node 9: the cluster has only the nodes 1");
            cluster.createTopic(TopicSpec.named("orders"));
            cluster.createTopic(TopicSpec.named("secret"));
            CommandRun.of(cluster, "acl create -u * -o describe -t orders").succeeds();
            awaitRejection(cluster, "the user is not authorized to describe the configuration of topic 'orders'");
            CommandRun.of(cluster, "acl create -u bob -o all -t secret").succeeds();
            awaitRejection(cluster, "the user is not authorized to describe 1 of its topics");
            CommandRun.of(cluster, "acl create -u bob -o all --cluster").succeeds();
            awaitRejection(cluster, "the user is not authorized to describe the cluster");
        }
    }
}
