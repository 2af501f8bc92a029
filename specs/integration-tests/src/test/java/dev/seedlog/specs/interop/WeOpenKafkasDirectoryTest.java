package dev.seedlog.specs.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.specs.commands.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("apache-kafka")
@Tag("slow")
class WeOpenKafkasDirectoryTest {

    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    @TempDir
    private Path folder;

    /** Kafka writes records and groups, which Seedlog serves, and security metadata, which it applies. */
    @ParameterizedTest
    @MethodSource("dev.seedlog.specs.interop.QuorumsAndEnds#pairs")
    void seedlogServesOrKeepsTheStateOfKafka(boolean dynamicVoters, boolean cleanly) throws Exception {
        DataDirectory directory = new DataDirectory(folder)
                .set("metadata.log.max.record.bytes.between.snapshots", "1000")
                .set("authorizer.class.name", AUTHORIZER).set("super.users", "User:ANONYMOUS");
        List<String> options = new ArrayList<>(List.of("--add-scram", "SCRAM-SHA-256=[name=alice,password=secret]"));
        if (dynamicVoters) {
            options.add("--standalone");
        } else {
            directory.staticVoters();
        }
        directory.formatByKafka(options);
        DataDirectoryScenario scenario = new DataDirectoryScenario(directory.bootstrap());
        SecurityScenario security = new SecurityScenario(directory.bootstrap());
        try (ForkedJvm kafka = directory.startKafka()) {
            security.begin();
            security.check();
            scenario.begin();
            directory.awaitLine("log-start-offset-checkpoint", "in-lz4 0 7");
            end(kafka, cleanly);
        }
        long snapshotsBefore = directory.snapshots();
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            security.check();
            scenario.check();
            scenario.nextChapter();
            scenario.check();
            assertEquals(0, seedlog.terminate(), seedlog.output());
        }
        assertTrue(directory.snapshots() > snapshotsBefore, "Seedlog wrote no snapshot");
        try (ForkedJvm kafka = directory.startKafka()) {
            scenario.check();
            security.check();
        }
    }

    /** The metadata has a directory of its own, as on a controller. Kafka leaves our checkpoints there. */
    @Test
    void kafkaKeepsALogThatWasQuarantinedAndASecondMoveRaisesNoAlarm() throws Exception {
        DataDirectory directory = new DataDirectory(folder).set("metadata.log.dir", folder.resolve("meta").toString());
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            CommandRun.against(directory.bootstrap()).run("topic create a.b").succeeds();
            CommandRun.against(directory.bootstrap()).input("one\n").run("produce a.b").succeeds();
            seedlog.terminate();
        }
        Files.writeString(directory.path().resolve("a.b-0/partition.metadata"), "version: x\n");
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            seedlog.terminate();
        }
        var quarantine = directory.contents();
        quarantine.keySet().removeIf(name -> !name.contains("-stray"));
        try (ForkedJvm kafka = directory.startKafka()) {
            kafka.terminate();
        }
        assertTrue(!quarantine.isEmpty() && directory.contents().entrySet().containsAll(quarantine.entrySet()));
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            seedlog.terminate();
            assertEquals(List.of(), seedlog.output().lines()
                    .filter(line -> line.matches(".*(WARN|ERROR).*") && !line.contains("-stray")).toList());
        }
    }

    private static void end(ForkedJvm process, boolean cleanly) {
        if (cleanly) {
            process.terminate();
        } else {
            process.kill();
        }
    }
}
