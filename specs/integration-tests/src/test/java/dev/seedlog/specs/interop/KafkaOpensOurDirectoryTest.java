package dev.seedlog.specs.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("apache-kafka")
@Tag("slow")
class KafkaOpensOurDirectoryTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("dev.seedlog.specs.interop.QuorumsAndEnds#pairs")
    void kafkaServesTheRecordsOfSeedlog(boolean dynamicVoters, boolean cleanly) throws Exception {
        DataDirectory directory = new DataDirectory(folder);
        if (!dynamicVoters) {
            directory.staticVoters();
        }
        // A cluster that is bootstrapped with an object store has no way back to Kafka.
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            assertEquals(0, seedlog.terminate(), seedlog.output());
        }
        // Kafka must load the object store's identity, and from a snapshot the tombstone of the scenario's deleted
        // topic.
        directory.set("seedlog.remote.storage.url", folder.resolve("store").toString())
                .set("metadata.log.max.snapshot.interval.ms", dynamicVoters ? "500" : "3600000");
        DataDirectoryScenario scenario = new DataDirectoryScenario(directory.bootstrap());
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            scenario.begin();
            scenario.check();
            if (cleanly) {
                assertEquals(0, seedlog.terminate(), seedlog.output());
            } else {
                seedlog.kill();
            }
        }
        try (ForkedJvm kafka = directory.startKafka()) {
            scenario.check();
            scenario.nextChapter();
            scenario.check();
            kafka.kill();
        }
        try (ForkedJvm seedlog = directory.startSeedlog()) {
            scenario.check();
            assertEquals(0, seedlog.terminate(), seedlog.output());
        }
    }
}
