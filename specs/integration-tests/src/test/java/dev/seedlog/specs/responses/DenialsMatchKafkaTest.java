package dev.seedlog.specs.responses;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the requests of {@link ResponsesMatchKafkaTest} and more to Apache Kafka and Seedlog: first by a client without
 * permissions, then by one with more and more. The nodes and the client that prepares the clusters have another
 * address, for which everything is allowed.
 */
@Tag("apache-kafka")
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the loopback address 127.0.0.2")
class DenialsMatchKafkaTest {

    private static final String NODES = "127.0.0.1";
    private static final String CLIENT = "127.0.0.2";
    private static final List<AclBinding> OF_NODES = List.of(acl(ResourceType.TOPIC, "*", NODES, AclOperation.ALL),
            acl(ResourceType.GROUP, "*", NODES, AclOperation.ALL),
            acl(ResourceType.TRANSACTIONAL_ID, "*", NODES, AclOperation.ALL),
            acl(ResourceType.CLUSTER, "kafka-cluster", NODES, AclOperation.ALL));
    private static final List<AclBinding> TO_WRITE_AND_ALTER = List.of(
            acl(ResourceType.TOPIC, "plain", CLIENT, AclOperation.WRITE),
            acl(ResourceType.TOPIC, "orders", CLIENT, AclOperation.ALTER),
            acl(ResourceType.TOPIC, "orders", CLIENT, AclOperation.ALTER_CONFIGS),
            acl(ResourceType.TOPIC, "unknown", CLIENT, AclOperation.DELETE),
            acl(ResourceType.TOPIC, "bad name", CLIENT, AclOperation.ALL),
            acl(ResourceType.GROUP, "live", CLIENT, AclOperation.READ),
            acl(ResourceType.GROUP, "unknown", CLIENT, AclOperation.DESCRIBE),
            acl(ResourceType.TRANSACTIONAL_ID, "sample", CLIENT, AclOperation.WRITE));

    @TempDir
    private Path folder;

    @Test
    void aClientIsDeniedTheSameInTheSameWay() throws Exception {
        try (RespondingCluster kafka = start("kafka", true); RespondingCluster seedlog = start("seedlog", false)) {
            RespondingCluster.beginBoth(kafka, seedlog);
            Comparison comparison = new Comparison("differences.tsv", "differences-of-denials.tsv");
            askAfter(OF_NODES, comparison, kafka, seedlog, "requests.tsv", "denied-requests.tsv");
            comparison.askBothOnce(Request.of("invalid-requests.tsv"), kafka, seedlog);
            askAfter(List.of(acl(ResourceType.TOPIC, "orders", CLIENT, AclOperation.READ),
                    acl(ResourceType.TOPIC, "orders", CLIENT, AclOperation.DESCRIBE_CONFIGS),
                    acl(ResourceType.TOPIC, "new", CLIENT, AclOperation.CREATE),
                    acl(ResourceType.GROUP, "live", CLIENT, AclOperation.DELETE),
                    acl(ResourceType.GROUP, "offsets-only", CLIENT, AclOperation.READ),
                    acl(ResourceType.TRANSACTIONAL_ID, "transaction", CLIENT, AclOperation.WRITE),
                    acl(ResourceType.CLUSTER, "kafka-cluster", CLIENT, AclOperation.DESCRIBE)),
                    comparison, kafka, seedlog, "requests.tsv", "denied-requests.tsv");
            comparison.askBothOnce(Request.of("invalid-requests.tsv"), kafka, seedlog);
            askAfter(TO_WRITE_AND_ALTER, comparison, kafka, seedlog);
            for (String file : List.of("requests.tsv", "denied-requests.tsv", "invalid-requests.tsv")) {
                comparison.askBothOnce(Request.of(file), kafka, seedlog);
            }
            askAfter(List.of(acl(ResourceType.CLUSTER, "kafka-cluster", CLIENT, AclOperation.ALTER)),
                    comparison, kafka, seedlog, "acl-requests.tsv");
            comparison.assertListedIn("differences-of-denials.tsv");
        }
    }

    @Test
    void aClientOfAShareGroupIsDeniedTheSameInTheSameWay() throws Exception {
        try (RespondingCluster kafka = start("kafka", true); RespondingCluster seedlog = start("seedlog", false)) {
            RespondingCluster.beginBoth(kafka, seedlog);
            Comparison comparison = new Comparison("differences.tsv", "differences-of-share-groups.tsv",
                    "differences-of-share-denials.tsv");
            comparison.askBoth(Request.of("share-start-requests.tsv"), kafka, seedlog);
            for (List<AclBinding> more : List.of(OF_NODES,
                    List.of(acl(ResourceType.GROUP, "queue", CLIENT, AclOperation.DESCRIBE),
                            acl(ResourceType.GROUP, "hasty", CLIENT, AclOperation.READ)),
                    List.of(acl(ResourceType.GROUP, "queue", CLIENT, AclOperation.READ),
                            acl(ResourceType.GROUP, "hasty", CLIENT, AclOperation.DELETE)),
                    List.of(acl(ResourceType.TOPIC, "plain", CLIENT, AclOperation.DESCRIBE)),
                    List.of(acl(ResourceType.TOPIC, "plain", CLIENT, AclOperation.READ)))) {
                askAfter(more, comparison, kafka, seedlog, "denied-share-requests.tsv");
            }
            comparison.assertListedIn("differences-of-share-denials.tsv");
        }
    }

    private static void askAfter(List<AclBinding> acls, Comparison comparison, RespondingCluster kafka,
            RespondingCluster seedlog, String... files) throws Exception {
        kafka.restrict(CLIENT, acls);
        seedlog.restrict(CLIENT, acls);
        for (String file : files) {
            comparison.askBoth(Request.of(file), kafka, seedlog);
        }
    }

    private RespondingCluster start(String name, boolean isKafka) {
        return new RespondingCluster(folder.resolve(name), isKafka)
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("allow.everyone.if.no.acl.found", "true").set("super.users", "User:admin");
    }

    private static AclBinding acl(ResourceType type, String name, String host, AclOperation operation) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", host, operation, AclPermissionType.ALLOW));
    }
}
