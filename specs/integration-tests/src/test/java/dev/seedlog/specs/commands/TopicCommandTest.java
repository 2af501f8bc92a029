package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code seedlog topic} against a real cluster. */
class TopicCommandTest {

    private static ClusterDriver cluster;

    @BeforeAll
    static void start() {
        cluster = ClusterDriver.real().topic("orders", 12, 1).start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static CommandRun run(String line) {
        return CommandRun.of(cluster, line);
    }

    @Test
    void aTopicIsCreatedListedGrownAndDeleted() {
        assertEquals("TOPIC  STATUS\na      created\n", run("topic create a -p 2 -r 1").succeeds());
        assertEquals("TOPIC  STATUS\na      exists\n", run("topic create a --if-not-exists").succeeds());
        assertEquals("TOPIC  PARTITIONS\na      5\n", run("topic add-partitions a -n 3").succeeds());
        cluster.leaderOf("a", 4);
        String list = run("topic list").succeeds();
        assertTrue(list.matches("(?s)TOPIC +PARTITIONS  REPLICAS\na +5           1\n.*orders +12          1\n.*"),
                list);
        assertTrue(
                run("topic list --json").succeeds().startsWith("[{\"topic\":\"a\",\"partitions\":5,\"replicas\":1},"));
        assertEquals("TOPIC  STATUS\na      deleted\n", run("topic delete a").succeeds());
        assertEquals("TOPIC  STATUS\na      missing\n", run("topic delete a --if-exists").succeeds());
    }

    @Test
    void theSpellingsOfKafkasToolsAndOfRpkWork() {
        run("topic create --topic habit --partitions 1 --replication-factor 1 --topic-config retention.ms=-1")
                .succeeds();
        CommandRun.against(cluster.bootstrapServers()).input("a\n").run("produce --topic=habit -k topic").succeeds();
        assertEquals("topic a", run("consume --topic habit --until end -f '%k %v'").succeeds());
        assertTrue(CommandRun.against("localhost:1").run("topic ls --brokers " + cluster.bootstrapServers()).succeeds()
                .contains("habit"));
        run("topic delete --topic habit --topic other --if-exists").succeeds();
    }

    @Test
    void aDescriptionHasSettingsReplicasAndOffsets() {
        run("topic create described -p 2 -c cleanup.policy=compact,delete").succeeds();
        CommandRun.against(cluster.bootstrapServers()).input("a\nb\n").run("produce described -p 1 -k k").succeeds();
        assertEquals("""
                TOPIC               described
                ID                  *
                PARTITION COUNT     2
                REPLICATION FACTOR  1

                CONFIGS
                KEY             VALUE           SOURCE
                cleanup.policy  compact,delete  topic

                PARTITIONS
                PARTITION  LEADER  EPOCH  REPLICAS  ISR  START  END
                0          1       0      1         1    0      0
                1          1       0      1         1    0      2
                """, run("topic describe described").succeeds().replaceFirst("[\\w-]{22}", "*"));
        JsonObject all = JsonObject.parse(run("topic describe described --all --json").succeeds());
        assertTrue(all.list("configs").size() > 20, all::toString);
        assertEquals(List.of(1L), ((JsonObject) all.list("partitions").get(1)).list("isr"));
    }

    @Test
    void aUserAtATerminalSeesWhatWouldBeDeleted() {
        cluster.createTopic("asked", 1, 1);
        CommandRun.against(cluster.bootstrapServers()).input("a\nb\nc\n").run("produce asked").succeeds();

        assertEquals("""
                PARTITION  OFFSETS TO DELETE  OFFSETS TO KEEP
                0          2                  1
                Delete these records of topic 'asked'? [y/N]\s""",
                answering("", "topic trim asked --before -1").fails(ExitStatus.FAILURE, "nothing was deleted").out());
        assertTrue(answering("n", "topic delete asked").fails(ExitStatus.FAILURE, "nothing was deleted").out()
                .contains("asked  1           3"));
        assertEquals("a\nb\nc\n", run("consume asked --until end").succeeds());

        answering("y", "topic trim asked --before 1").succeeds();
        answering("n", "topic trim asked --before 2 --yes").succeeds();
        assertEquals("c\n", run("consume asked --until end").succeeds());
        assertTrue(answering("Yes", "topic delete asked").succeeds().endsWith("asked  deleted\n"));
    }

    private static CommandRun answering(String answer, String line) {
        return CommandRun.against(cluster.bootstrapServers()).answering(answer).run(line);
    }

    @Test
    void deletingAnInternalTopicNeedsForce() {
        run("topic delete orders __consumer_offsets --yes").fails(ExitStatus.USAGE, "needs --force");
        run("topic describe orders").succeeds();
        run("topic delete __transaction_state --force --if-exists").succeeds();
    }

    @Test
    void trimDeletesOnlyWhatWasAskedFor() {
        cluster.createTopic("trimmed", 2, 1);
        CommandRun.against(cluster.bootstrapServers()).input("0 a\n0 b\n0 c\n1 d\n")
                .run("produce trimmed -f '%p %v\\n'").succeeds();
        run("topic trim trimmed --before 2").fails(ExitStatus.USAGE, "after the end of trimmed-1 at 1");
        run("topic trim trimmed --before 2999-01-01").fails(ExitStatus.USAGE, "is in the future");
        run("topic trim trimmed --before end -p ,").fails(ExitStatus.USAGE, "names no partition");
        run("topic trim trimmed --before end --dry-run").succeeds();
        assertEquals("""
                PARTITION  OLD-START  NEW-START  END
                0          0          2          3
                1          0          0          1
                """, run("topic trim trimmed --before -1").succeeds());
        assertEquals("c\nd\n", run("consume trimmed --until end").succeeds());
    }

    @Test
    void eachFailureIsOneSentenceAndOtherTopicsSucceed() {
        assertEquals("TOPIC   STATUS\nsecond  created\n",
                run("topic create orders second").fails(ExitStatus.FAILURE, "TOPIC_ALREADY_EXISTS").out());
        run("topic create wide -r 3").fails(ExitStatus.FAILURE, "INVALID_REPLICATION_FACTOR");
        run("topic create x -c retension.ms=1").fails(ExitStatus.FAILURE, "did you mean 'retention.ms'?");
        run("topic create a/b").fails(ExitStatus.FAILURE, "INVALID_TOPIC_EXCEPTION");
        for (String command : List.of("topic describe", "topic delete", "produce", "consume")) {
            run(command + " order").fails(ExitStatus.FAILURE,
                    "seedlog " + command + ": there is no topic 'order'; did you mean 'orders'?");
        }
    }

    @Test
    void onlyATerminalGetsEscapeSequences() {
        assertFalse(run("topic list").succeeds().contains("\u001B"));
        assertTrue(CommandRun.against(cluster.bootstrapServers()).interactive().run("topic list").succeeds()
                .startsWith("\u001B[1mTOPIC"));
    }
}
