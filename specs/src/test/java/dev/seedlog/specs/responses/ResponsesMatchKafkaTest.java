package dev.seedlog.specs.responses;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same valid and invalid requests to Apache Kafka and Seedlog, in every version that both serve, and compares
 * the responses field by field. Each difference is listed in {@code specs/protocol/differences.tsv} with its reason,
 * and each listed difference exists.
 */
@Tag("apache-kafka")
@Tag("slow")
class ResponsesMatchKafkaTest {

    @TempDir
    private Path folder;

    @Test
    void everyDifferenceIsListedWithItsReason() throws Exception {
        try (RespondingCluster kafka = new RespondingCluster(folder.resolve("kafka"), true);
                RespondingCluster seedlog = new RespondingCluster(folder.resolve("seedlog"), false)) {
            CompletableFuture.allOf(CompletableFuture.runAsync(kafka::begin),
                    CompletableFuture.runAsync(seedlog::begin)).get();
            Comparison comparison = new Comparison("differences.tsv");
            comparison.askBoth(Request.of("requests.tsv"), kafka, seedlog);
            comparison.askBoth(Request.of("invalid-requests.tsv"), kafka, seedlog);
            comparison.askBoth(Request.of("group-requests.tsv"), kafka, seedlog);
            assertEquals("", comparison.notListed(), "not in specs/protocol/differences.tsv");
            assertEquals("", comparison.notFound("differences.tsv"),
                    "in specs/protocol/differences.tsv, but no difference any more");
        }
    }
}
