package dev.seedlog.specs.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import org.junit.jupiter.api.Test;

/** A command that waits for long says what it waits for. */
class WaitNoticesTest {

    private static void awaitNotice(ClusterDriver cluster, CommandRun run, String notice) {
        cluster.awaitUntil(() -> run.err().contains(notice));
    }

    @Test
    void eachWaitIsNamedOnce() throws IOException {
        try (RealCluster cluster = ClusterDriver.real().topic("orders", 1, 1).start();
                PipedOutputStream keyboard = new PipedOutputStream()) {
            CommandRun list = CommandRun.against("localhost:1").withWaitNotices().start("topic list --timeout 1h");
            awaitNotice(cluster, list, "seedlog topic list: waiting to connect (no broker listens at localhost:1)\n");
            CommandRun member = CommandRun.against(cluster.bootstrapServers()).withWaitNotices()
                    .start("consume orders -g billing");
            awaitNotice(cluster, member, "waiting for new records");
            awaitNotice(cluster, member, "waiting to join group 'billing'");
            CommandRun producer = CommandRun.against(cluster.bootstrapServers()).withWaitNotices()
                    .input(new PipedInputStream(keyboard)).start("produce orders");
            awaitNotice(cluster, producer, "waiting for records on standard input");

            cluster.node(1).pause();
            keyboard.write("a\n".getBytes(UTF_8));
            keyboard.flush();
            awaitNotice(cluster, producer, "waiting for topic 'orders' to acknowledge records");
            cluster.node(1).resume();
            for (CommandRun run : new CommandRun[] {list, member, producer}) {
                assertEquals(ExitStatus.INTERRUPTED, run.interrupt().status());
                assertEquals(run.err().lines().distinct().toList(), run.err().lines().toList());
            }
        }
    }
}
