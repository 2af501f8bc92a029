package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.TopicSpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code seedlog consume --share}, and {@code seedlog group} for share groups, against a real cluster. */
class ShareCommandsTest {

    private static ClusterDriver cluster;

    @BeforeAll
    static void start() {
        cluster = ClusterDriver.real().config("offsets.topic.num.partitions", "1")
                .config("share.coordinator.state.topic.num.partitions", "1").topic("jobs", 1, 1).start();
        command().input("a\nb\nc\n").run("produce jobs").succeeds();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static CommandRun command() {
        return CommandRun.against(cluster.bootstrapServers());
    }

    private static CommandRun run(String line) {
        return command().run(line);
    }

    private static void createAtStart(String group) {
        run("group seek " + group + " --share --topic jobs --to start --execute").succeeds();
    }

    private static void awaitDescription(String group, String part) {
        String describe = "group describe " + group + " --json";
        cluster.awaitUntil(part, () -> run(describe).out().contains(part), () -> run(describe).out());
    }

    @Test
    void eachRunContinuesAfterTheRecordsThatWerePrinted() {
        createAtStart("steps");
        CommandRun first = run("consume jobs --share steps -n 1");
        first.endsSilently(ExitStatus.OK);
        assertEquals("a\n", first.out());
        assertEquals("""
                {"group":"steps","type":"share","state":"Empty","assignor":"simple","total_lag":2,"members":[],\
                "partitions":[{"topic":"jobs","partition":0,"start_offset":1,"end_offset":3,"lag":2,"members":0}]}
                """, run("group describe steps --json").succeeds().replaceAll("\"\\w*epoch\":\\d+,", ""));
        assertEquals("b\nc\n", run("consume jobs --share steps -n 2").succeeds());
        assertTrue(run("group list").succeeds().matches("(?s).*steps +Empty +share +share.*"));
        assertEquals("DELETED\nsteps\n", run("group delete steps").succeeds());
        run("group describe steps").fails(ExitStatus.FAILURE, "there is no group 'steps'");
    }

    @Test
    void aNewGroupBeginsAtTheEndAndItsHintLeadsToTheStart() {
        CommandRun member = command().start("consume jobs --share late");
        awaitDescription("late", "\"start_offset\":3,\"end_offset\":3,\"lag\":0,\"members\":1");
        run("group seek late --to start --execute").fails(ExitStatus.FAILURE, "has members");
        run("group delete late").fails(ExitStatus.FAILURE, "NON_EMPTY_GROUP");
        assertEquals(ExitStatus.INTERRUPTED, member.interrupt().status());
        assertEquals("", member.out());
        String hint = "group seek late --topic jobs --to start --execute";
        assertTrue(member.err().contains("'seedlog " + hint + "'"), member::err);
        assertEquals("""
                TOPIC  PARTITION  OLD OFFSET  NEW OFFSET
                jobs   0          3           0
                """, run(hint).succeeds());
        assertEquals("a\n", run("consume jobs --share late -n 1").succeeds());
    }

    @Test
    void aClosedPipeReleasesTheRecordsAndLeavesTheGroup() {
        createAtStart("piped");
        command().output(RecordCommandsTest.closedPipe()).run("consume jobs --share piped")
                .endsSilently(ExitStatus.PIPE_CLOSED);
        assertTrue(run("group describe piped --json").succeeds().contains("\"total_lag\":3,\"members\":[]"));
        assertEquals("a\nb\nc\n", run("consume jobs --share piped -n 3").succeeds());
    }

    @Test
    void settingsThatWillNotWorkGetAWarning() {
        String set = "config set --group warned ";
        String letters = set + "errors.deadletterqueue.topic.name=";
        run(set + "share.auto.offset.reset=earliest").endsSilently(ExitStatus.OK);
        createAtStart("warned");
        run(set + "share.auto.offset.reset=latest").fails(ExitStatus.OK, "applies only to new topics");
        run(letters + "jobs.dlq").fails(ExitStatus.OK, "does not start with 'dlq.'");
        run(letters + "dlq.plain").fails(ExitStatus.OK, "does not exist");

        cluster.createTopic(TopicSpec.named("dlq.plain"));
        cluster.createTopic(TopicSpec.named("dlq.jobs").config("errors.deadletterqueue.group.enable", "true"));
        run(letters + "dlq.plain").fails(ExitStatus.OK, "does not set errors.deadletterqueue.group.enable=true");
        run(letters + "dlq.jobs").endsSilently(ExitStatus.OK);
        run(set + "share.delivery.count.limit=20").fails(ExitStatus.FAILURE, "count.limit, which is 10");
    }

    @Test
    void aConsumerGroupIsNoShareGroup() {
        run("group seek readers --topic jobs --to start --execute").succeeds();
        run("group seek readers --share --to start").fails(ExitStatus.FAILURE, "is not a share group");
        run("consume jobs --share readers").fails(ExitStatus.FAILURE, "is not a share group");
    }
}
