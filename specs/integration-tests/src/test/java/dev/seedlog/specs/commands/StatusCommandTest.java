package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.client.Screen;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code seedlog status}, and the other commands while brokers are down, against a real cluster. */
class StatusCommandTest {

    private static void assertHas(String text, String... lines) {
        List<String> actual = text.lines().map(line -> line.replaceAll(" +", " ")).toList();
        for (String line : lines) {
            assertTrue(actual.stream().anyMatch(each -> each.matches(line)), () -> line + " is not in\n" + text);
        }
    }

    @Test
    void aBrokerThatIsDownIsNamedWithItsPartitions() {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(2)
                .config("offsets.topic.num.partitions", "1").config("offsets.topic.replication.factor", "1").start()) {
            int kept = cluster.coordinatorOf("billing").id();
            var lost = cluster.brokers().stream().filter(broker -> broker.id() != kept).findFirst().orElseThrow();
            cluster.createTopic(TopicSpec.named("lone").replicas(lost.id()));
            cluster.createTopic(TopicSpec.named("strict").replicas(kept, lost.id()).minInsyncReplicas(2));
            cluster.createTopic(TopicSpec.named("lax").replicas(kept, lost.id()).minInsyncReplicas(1));
            CommandRun.of(cluster, "group seek billing -t lone -t lax --to start --execute").succeeds();
            assertHas(CommandRun.of(cluster, "status").succeeds(), "HEALTH healthy", "PARTITIONS 4",
                    ".*These topics have fewer than the default of 2 replicas: __consumer_offsets, lone\\. .*",
                    kept + " \\S+ - up 3 3 0 B Seedlog", "\\d+ \\S+ leader \\d+ 0 Seedlog");

            lost.stop();
            cluster.awaitUntil(() -> CommandRun.of(cluster, "status").out().contains("fenced"));
            assertHas(CommandRun.of(cluster, "status").fails(ExitStatus.VIOLATION, "the cluster is unhealthy").out(),
                    "PROBLEMS broker " + lost.id() + " is fenced; 1 partition is offline; .*", "lone 0 offline - .*",
                    "strict 0 under-min-isr .*", "lax 0 under-replicated .*",
                    ".*Below min.insync.replicas, writes and offset commits fail.*");
            assertHas(CommandRun.of(cluster, "group describe billing")
                    .fails(ExitStatus.NO_PROGRESS, "lone-0: there is no leader").out(), "TOTAL LAG -", "lax 0 0 0 0 -",
                    "lone 0 0 - - -");

            CommandRun watch = CommandRun.against(cluster.bootstrapServers()).interactive(new Screen(10, 60))
                    .start("status --watch");
            cluster.awaitUntil(() -> !watch.out().isEmpty());
            watch.interrupt().status();
            List<String> rows = watch.out().split("\u001B\\[H\u001B\\[J")[1].replaceAll("\u001B\\[\\dm", "").lines()
                    .toList();
            assertTrue(rows.size() == 9 && rows.stream().allMatch(row -> row.length() <= 60), watch::out);
            assertHas(rows.get(0), "HEALTH unhealthy");
            assertHas(rows.get(8), "\\.\\.\\. \\d+ more lines; .*");
        }
    }

    @Test
    void aBudgetThatIsNearlyFullIsOnlyAWarning() {
        try (RealCluster cluster = ClusterDriver.real().config("seedlog.broker.max.replicas", "10").start()) {
            cluster.createTopic(TopicSpec.named("wide").partitions(8));
            assertHas(CommandRun.of(cluster, "status").succeeds(), "HEALTH healthy", "WARNINGS",
                    ".*Active controller: The budget broker-replicas is more than 70% full.*");
        }
    }

    @Test
    void eachBrokenReplicaHasAReasonAndANextAction(@TempDir Path removed) throws IOException {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(3).shards(2)
                .config("seedlog.scrub.pause.ms", "100").start()) {
            Map<String, int[]> topics = Map.of("corrupt", new int[] {2}, "deleted", new int[] {2, 4},
                    "unmounted", new int[] {3, 2});
            topics.forEach((topic, replicas) -> {
                cluster.createTopic(TopicSpec.named(topic).replicas(replicas).minInsyncReplicas(1));
                try (WireClient client = cluster.connect(cluster.leaderOf(topic, 0).address())) {
                    IntStream.range(0, 3).forEach(batch -> DataPath.produce(client, topic, 0, DataPath.batch(3)));
                }
            });
            Stream.of(4, 2, 3).forEach(id -> cluster.node(id).stop());
            Path segment = cluster.node(2).directory().resolve("corrupt-0/00000000000000000000.log");
            byte[] bytes = Files.readAllBytes(segment);
            bytes[RecordBatch.HEADER_SIZE_BYTES] ^= 1;
            Files.write(segment, bytes);
            Files.move(cluster.node(2).directory().resolve("deleted-0"), removed.resolve("deleted"));
            Files.move(cluster.node(3).directory(), removed.resolve("unmounted"));
            Files.createDirectory(cluster.node(3).directory());
            Stream.of(2, 3).forEach(id -> cluster.node(id).start().awaitServing());

            for (String state : List.of("corrupt-leader", "records-lost")) {
                cluster.awaitUntil(state, () -> cluster.node(2)
                        .metric("kafka.server:type=ReplicaManager,name=ReplicaCount,state=" + state) == 1);
            }
            cluster.awaitUntil(() -> CommandRun.of(cluster, "status").out().contains("3:directory-missing"));
            assertHas(CommandRun.of(cluster, "status").out(), "corrupt 0 corrupt .* 2:corrupt-leader",
                    "deleted 0 offline .* 2:records-lost 4:broker-down",
                    "unmounted 0 offline .* 3:directory-missing 2:out-of-sync",
                    "Broker 3, directory-missing .unmounted-0.: .*Mount the disk.*/.seedlog.*",
                    "Broker 4, broker-down .deleted-0.: Start the broker.*");
        }
    }

    @Test
    @Tag("slow")
    void aControllerThatHasJustStoppedIsUnreachable() {
        try (RealCluster cluster = ClusterDriver.real().controllers(3).brokers(1).start()) {
            cluster.awaitUntil(() -> CommandRun.of(cluster, "status").status() == ExitStatus.OK);
            int active = cluster.activeController().id();
            int id = cluster.nodes().stream().filter(node -> node.isController() && node.id() != active).findFirst()
                    .orElseThrow().kill().id();

            assertHas(CommandRun.of(cluster, "status").out(), "PROBLEMS controller " + id + " is unreachable");
        }
    }

    @Test
    @Tag("slow")
    void aBrokerThatHangsIsUnreachableBeforeItIsFenced() {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(2)
                .config("broker.session.timeout.ms", "600000").start()) {
            int id = cluster.brokers().get(1).pause().id();
            CommandRun list = CommandRun.against(cluster.bootstrapServers()).start("group list");
            assertHas(CommandRun.of(cluster, "status").out(), "PROBLEMS broker " + id + " is unreachable");
            list.fails(ExitStatus.NO_PROGRESS, "cannot list the groups of broker " + id);
            cluster.node(id).resume();
        }
    }

    @Test
    @Tag("slow")
    void aWatchOutlastsTheClusterAndEndsWithCtrlCOrItsPipe() {
        try (RealCluster cluster = ClusterDriver.real().start()) {
            CommandRun.against(cluster.bootstrapServers()).output(closedStream()).run("status --watch")
                    .endsSilently(ExitStatus.PIPE_CLOSED);
            CommandRun watch = CommandRun.against(cluster.bootstrapServers()).start("status -w --json");
            cluster.awaitUntil(() -> watch.out().contains("\"health\":\"healthy\""));
            cluster.node(1).kill();
            cluster.awaitUntil(() -> watch.out().contains("\"health\":\"unavailable\""));
            assertEquals(ExitStatus.INTERRUPTED, watch.interrupt().status());
        }
    }

    @Test
    @Tag("slow")
    void aBrokerWithoutAControllerIsUpInEachStatusOfAWatch() {
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(1).start()) {
            cluster.activeController().kill();
            CommandRun watch = CommandRun.against(cluster.bootstrapServers()).start("status --watch --json");
            cluster.awaitUntil(() -> watch.out().lines().count() >= 2);
            watch.interrupt().status();
            watch.out().lines().forEach(line -> assertTrue(
                    line.contains("\"problems\":[\"no active controller responds\"]"), line));
        }
    }

    @Test
    void aBrokerWhoseAuthenticationIsRejectedSaysSoUntilItSucceeds() {
        String key = "listener.name.internal.plain.sasl.jaas.config";
        String authentication = "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"broker\""
                + " password=\"%s\" user_broker=\"right\";";
        try (RealCluster cluster = ClusterDriver.real().controllers(1).brokers(2).configs(Map.of(
                "listeners", "PLAINTEXT://localhost:0,INTERNAL://localhost:0,CONTROLLER://localhost:0",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "INTERNAL", "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN", key, authentication.formatted("wrong"))).start()) {
            // Brokers probe each other at startup, so the failures show before any topic exists.
            for (int broker : List.of(2, 3)) {
                String problem = "broker " + broker + " failed to authenticate to ";
                cluster.awaitUntil(() -> CommandRun.of(cluster, "status").out().contains(problem));
                assertHas(CommandRun.of(cluster, "status").fails(ExitStatus.VIOLATION, "unhealthy").out(),
                        "PROBLEMS .*" + problem + "\\S+:\\d+.*", broker + " \\S+:\\d+ SASL_AUTHENTICATION_FAILED: .*");

                String setting = key + "=" + authentication.formatted("right");
                CommandRun.of(cluster, "config set --broker " + broker + " '" + setting + "'").succeeds();
            }
            cluster.awaitUntil(() -> CommandRun.of(cluster, "status").status() == ExitStatus.OK);
        }
    }

    private static OutputStream closedStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
    }

    @Test
    void anEmptyLogDoesNotReplaceTheQuarantinedOnlyReplica() throws IOException {
        try (RealCluster cluster = ClusterDriver.real().brokers(1).topic("orders", 1, 1).start()) {
            var node = cluster.node(1);
            try (WireClient client = cluster.connect(node.address())) {
                DataPath.produce(client, "orders", 0, DataPath.batch(3));
            }
            Path log = node.stop().directory().resolve("orders-0");
            Path quarantined = Files.move(log, log.resolveSibling(
                    LogFileNames.strayDirectory(new TopicPartition("orders", 0), "no-replica", new Uuid(1, 1))));

            node.start().awaitServing();

            cluster.awaitUntil("the replica is offline",
                    () -> node.metric("kafka.server:type=ReplicaManager,name=ReplicaCount,state=log-quarantined") == 1);
            assertTrue(Files.exists(quarantined) && !Files.exists(log));
        }
    }
}
