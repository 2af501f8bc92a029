package dev.seedlog.specs.responses;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same valid and invalid requests to Apache Kafka and Seedlog, in every version that both serve, and compares
 * the responses field by field. Each difference is listed in {@code specs/protocol/differences*.tsv} with its reason,
 * and each listed difference exists.
 */
@Tag("apache-kafka")
@Tag("slow")
class ResponsesMatchKafkaTest {

    @TempDir
    private Path folder;

    @Test
    void everyDifferenceIsListedWithItsReason() throws Exception {
        compare("differences.tsv", "requests.tsv", "invalid-requests.tsv", "group-requests.tsv");
    }

    @Test
    void everyDifferenceOfShareGroupsIsListedWithItsReason() throws Exception {
        compare("differences-of-share-groups.tsv", "share-start-requests.tsv", "share-requests.tsv");
    }

    private void compare(String differences, String... files) throws Exception {
        try (RespondingCluster kafka = new RespondingCluster(folder.resolve("kafka"), true);
                RespondingCluster seedlog = new RespondingCluster(folder.resolve("seedlog"), false)) {
            RespondingCluster.beginBoth(kafka, seedlog);
            Comparison comparison = new Comparison("differences.tsv", differences);
            for (String file : files) {
                comparison.askBoth(Request.of(file), kafka, seedlog);
            }
            comparison.assertListedIn(differences);
        }
    }
}
