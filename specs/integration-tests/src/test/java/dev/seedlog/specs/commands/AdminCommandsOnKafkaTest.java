package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.specs.interop.DataDirectory;
import dev.seedlog.specs.interop.ForkedJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for groups, ACLs, users, configurations and status against Apache Kafka. */
@Tag("slow")
class AdminCommandsOnKafkaTest {

    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private String servers;

    private CommandRun run(String line) {
        return CommandRun.against(servers).run(line);
    }

    /** A broker applies a change shortly after the controller has acknowledged it. */
    private void awaitOutput(String line, String text) {
        long startNanos = System.nanoTime();
        for (CommandRun run = run(line + " --json"); !run.out().contains(text); run = run(line + " --json")) {
            assertTrue(System.nanoTime() - startNanos < MAX_WAIT_NANOS, text + " is not in " + run.out() + run.err());
        }
    }

    @Test
    @SuppressWarnings("try")
    void eachCommandWorksAlsoWithAGroupOfTheConsumerProtocol(@TempDir Path folder) {
        DataDirectory directory = new DataDirectory(folder).set("super.users", "User:ANONYMOUS")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("log.retention.ms", "-1").set("num.partitions", "2");
        directory.formatByKafka(List.of("--standalone"));
        servers = directory.bootstrap();
        try (ForkedJvm kafka = directory.startKafka()) {
            KafkaGroupMember.produce(servers);
            try (var member = new KafkaGroupMember(servers, "consumer")) {
                awaitOutput("group list", "\"group\":\"billing\",\"state\":\"Stable\",\"type\":\"consumer\"");
                awaitOutput("group describe billing", "\"lag\":2,\"member\":\"" + member.memberId() + "\"");
                run("group seek billing --to start --execute").fails(ExitStatus.FAILURE, "has members");
            }
            run("group seek billing --to @2500 --execute").succeeds();
            awaitOutput("group describe billing", "\"total_lag\":1");
            run("group delete billing").succeeds();
            run("group describe billing").fails(ExitStatus.FAILURE, "there is no group");

            String acls = run("acl create -u bob --consumer -t ord -g bill --prefixed").succeeds();
            awaitOutput("acl list -g billing", "\"name\":\"bill\"");
            assertEquals(acls, run("acl delete -u bob --execute").succeeds());

            run("user create bob -m SCRAM-SHA-256,SCRAM-SHA-512 --password one").succeeds();
            awaitOutput("user list", "SCRAM-SHA-512");
            run("user update bob --password two").succeeds();
            assertEquals(3, run("user delete bob").succeeds().lines().count());

            run("config set --cluster message.max.bytes=2000000").succeeds();
            awaitOutput("config get --cluster", "\"value\":\"2000000\",\"source\":\"cluster\"");
            run("config set --broker 1 message.max.bytes=3000000").succeeds();
            awaitOutput("config get -t orders", "\"value\":\"3000000\",\"source\":\"broker\"");
            run("config unset --broker 1 message.max.bytes").succeeds();
            awaitOutput("status", "\"health\":\"healthy\",\"problems\":[]");
            awaitOutput("broker can-stop 1", "\"can_stop\":true,\"cost\":[\"the quorum would lose its majority");
            awaitOutput("status", "\"active_controller\":1");
            awaitOutput("status", "\"lag\":0,\"software\":\"Kafka\"");
            for (String source : List.of("-b " + servers, "-c " + folder.resolve("server.properties"))) {
                String findings = run("migrate check " + source).succeeds();
                assertTrue(findings.contains("ready"), findings);
            }
        }
    }
}
