package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.testkit.SeedlogCluster;
import org.junit.jupiter.api.Test;

/** {@code seedlog topic} against a real cluster. */
class TopicCommandTest {

    @Test
    void listsTopicsAsATableOrAsJson() {
        try (SeedlogCluster cluster = SeedlogCluster.real().topic("orders", 12, 1).topic("a", 1, 1).start()) {
            assertEquals("""
                    TOPIC   PARTITIONS  REPLICAS
                    a       1           1
                    orders  12          1
                    """, CommandRun.of(cluster, "topic list").succeeds());
            assertEquals("[{\"topic\":\"a\",\"partitions\":1,\"replicas\":1},"
                    + "{\"topic\":\"orders\",\"partitions\":12,\"replicas\":1}]\n",
                    CommandRun.of(cluster, "topic list --json").succeeds());
            CommandRun.against("localhost:1").run("topic list").fails(ExitStatus.NO_PROGRESS,
                    "seedlog topic list: cannot connect: no broker listens at localhost:1");
        }
    }
}
