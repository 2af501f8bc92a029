package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The variables and files of Kafka's images, below a temporary root. ci/packaging/check-image.sh runs them in the
 * image.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the container image uses Linux paths")
class ImageEnvironmentTest extends ImageFixture {

    @Test
    void withoutVariablesOnlyTheClientListenerIsOpen() {
        NodeConfig node = configure();

        assertEquals("PLAINTEXT://:9092,CONTROLLER://localhost:9093", value(node.config(), "listeners"));
        assertEquals("PLAINTEXT://localhost:9092", value(node.config(), "advertised.listeners"));
        assertEquals(Optional.of("5L6g3nShT-eMCtK--X86sw"), node.clusterId());
        assertTrue(Files.isDirectory(root.resolve("var/lib/kafka/data")));
        assertEquals("", warnings.toString());
    }

    @Test
    void theListenersFollowTheAdvertisedOnes() {
        NodeConfig node = configure("KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://[::1]:9093");

        assertEquals("PLAINTEXT://:9093,CONTROLLER://localhost:9094", value(node.config(), "listeners"));
    }

    @Test
    void variablesPrevailOverTheMountedFile() throws IOException {
        write("mnt/shared/config/server.properties", String.join("\n", "node.id=7", "process.roles=broker",
                "controller.listener.names=CONTROLLER", "controller.quorum.voters=1@a:9093", "num.partitions=2"));

        NodeConfig node = configure("KAFKA_NUM_PARTITIONS=3", "CLUSTER_ID=mine");

        assertEquals(7, node.nodeId());
        assertEquals("3", value(node.config(), "num.partitions"));
        assertEquals(Optional.of("mine"), node.clusterId());
    }

    @ParameterizedTest
    @CsvSource({"/bitnami, bitnami/kafka/data", "/bitnami/kafka, bitnami/kafka/data",
        "/tmp/kraft-combined-logs, tmp/kraft-combined-logs", "/elsewhere, var/lib/kafka/data"})
    void theDataGoesToTheMountedVolume(String mountPoint, String directory) throws IOException {
        write("proc/self/mountinfo", "1 0 8:1 /a /var/lib/kafka/data rw\n2 0 8:1 /b " + mountPoint + " rw\n");

        assertEquals(List.of(root.resolve(directory).toString()), configure().logDirs());
    }

    @ParameterizedTest
    @CsvSource({"/tmp, ext4, true, tmp/kraft-combined-logs", "/var/lib/kafka, ext4, true, var/lib/kafka/kafka-logs",
        "/tmp, tmpfs, true, var/lib/kafka/data", "/tmp, ext4, false, var/lib/kafka/data"})
    void aVolumeAtAParentPrevailsOverTheAnonymousOne(String mountPoint, String type, boolean isDataAnonymous,
            String directory) throws IOException {
        String volume = isDataAnonymous ? "0f".repeat(32) : "data";
        write("proc/self/mountinfo", "1 0 8:1 /b " + mountPoint + " rw - " + type + " b rw\n"
                + "2 0 8:1 /var/lib/docker/volumes/" + volume + "/_data /var/lib/kafka/data rw - ext4 a rw\n");

        assertEquals(List.of(root.resolve(directory).toString()), configure().logDirs());
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093, 3", "KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093, 3",
        "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=localhost:9093, 3", "KAFKA_NUM_PARTITIONS=2, 1",
        "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@a:9093, -1"})
    void aSoleVoterHasTheReplicationFactorsOfTheOtherImage(String variable, int replicas) {
        Config config = configure(variable).config();

        assertEquals(replicas, config.getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR));
    }

    @Test
    void aFormattedVolumeKeepsItsClusterId() throws IOException {
        write("bitnami/kafka/data/meta.properties", "version=1\nnode.id=1\ncluster.id=random\n");

        NodeConfig node = configure("KAFKA_INITIAL_CONTROLLERS=1@a:9093:JEXY6aqzQY-32P5TStzaFg");

        assertEquals(List.of(root.resolve("bitnami/kafka/data").toString()), node.logDirs());
        assertEquals(Optional.empty(), node.clusterId());
    }

    @Test
    void initialControllersDoNotFormatAnEmptyVolume() {
        assertRejected("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
                "KAFKA_INITIAL_CONTROLLERS=1@a:9093:JEXY6aqzQY-32P5TStzaFg");
    }

    @Test
    void secretsAreNamedByTheirFiles() throws IOException {
        write("etc/kafka/secrets/password", "two words\n");

        Config config = configure("KAFKA_SSL_TRUSTSTORE_FILENAME=trust.jks",
                "KAFKA_SSL_TRUSTSTORE_CREDENTIALS=password").config();

        assertEquals(root.resolve("etc/kafka/secrets/trust.jks").toString(), value(config, "ssl.truststore.location"));
        assertEquals("two words", value(config, "ssl.truststore.password"));
        assertEquals("", warnings.toString());
    }

    @Test
    void aMissingSecretIsNamed() {
        assertRejected("secrets/password (environment variable KAFKA_SSL_KEY_CREDENTIALS) does not exist",
                "KAFKA_SSL_KEY_CREDENTIALS=password");
    }

    @ParameterizedTest
    @CsvSource({"c2VlZGxvZy1jYXNlcy0wMT, c2VlZGxvZy1jYXNlcy0wMQ", "c2VlZGxvZy1jYXNlcy0wMg, c2VlZGxvZy1jYXNlcy0wMg"})
    void onlyAnotherSpellingOfTheClusterIdIsReplaced(String given, String used) throws IOException {
        write("var/lib/kafka/data/meta.properties", "version=1\nnode.id=1\ncluster.id=c2VlZGxvZy1jYXNlcy0wMQ\n");

        assertEquals(Optional.of(used), configure("CLUSTER_ID=" + given).clusterId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\\n   b\n", " a\\u0062", "a\\\\b", "a\\nb", "a\n#b", "\u00e4", "a\\\r\n b"})
    void valuesHaveTheSyntaxOfAPropertiesFile(String text) throws IOException {
        Properties kafka = new Properties();
        kafka.load(new ByteArrayInputStream(("key=" + text).getBytes(StandardCharsets.UTF_8)));

        assertEquals(kafka.get("key"), value(configure("KAFKA_BROKER_RACK=" + text).config(), "broker.rack"));
    }

    @Test
    void aLineBreakEndsAValue() {
        Config config = configure("KAFKA_BROKER_RACK=a\nnum.partitions=4\nsecret").config();

        assertEquals("a", value(config, "broker.rack"));
        assertEquals("4", value(config, "num.partitions"));
        assertTrue(warnings.toString().contains("ends the value of environment variable KAFKA_BROKER_RACK"));
        assertFalse(warnings.toString().contains("secret"));
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_ZOOKEEPER_CONNECT=a:2181, ZooKeeper", "KAFKA_CFG_ZOOKEEPER_CONNECT=a:2181, ZooKeeper",
        "KAFKA_DEFAULT_REPLICATION_FACTOR=3, implies other nodes", "KAFKA_BROKER_ID=2, implies other nodes",
        "KAFKA_PROCESS_ROLES=controller, implies other nodes",
        "KAFKA_CONTROLLER_QUORUM_VOTER=1@a:9093, did you mean KAFKA_CONTROLLER_QUORUM_VOTERS",
        "'KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093,2@b:9093', '[node.id, process.roles, listeners]'"})
    void aNodeOfAClusterDoesNotGetTheDefaultsOfASingleOne(String variable, String error) {
        assertRejected(error, variable);
        assertRejected("KAFKA_CONTROLLER_QUORUM_VOTERS=1@", variable);
    }

    @Test
    void aFileForZooKeeperIsRejected() throws IOException {
        write("mnt/shared/config/server.properties", "broker.id=1\nzookeeper.connect=a:2181\n");

        assertRejected("server.properties:2) configures a broker for ZooKeeper");
    }

    @Test
    void aBrokerWithAQuorumMayStillNameZooKeeperAndDoesNotAdvertiseLocalhost() {
        NodeConfig node = configure("KAFKA_ZOOKEEPER_CONNECT=a:2181", "KAFKA_NODE_ID=2", "KAFKA_PROCESS_ROLES=broker",
                "KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093");

        assertEquals("PLAINTEXT://:9092", value(node.config(), "advertised.listeners"));
    }
}
