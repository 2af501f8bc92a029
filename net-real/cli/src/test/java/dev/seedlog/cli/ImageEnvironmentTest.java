package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables and files of Kafka's images, below a temporary root. ci/check-image.sh runs them in the image. */
class ImageEnvironmentTest {

    @TempDir
    Path root;

    private final Map<String, String> environment = new TreeMap<>();
    private final StringWriter warnings = new StringWriter();

    private NodeConfig configure(String... variables) {
        environment.put("SEEDLOG_IMAGE_ROOT", root.toString());
        for (String variable : variables) {
            String[] nameAndValue = variable.split("=", 2);
            environment.put(nameAndValue[0], nameAndValue[1]);
        }
        return new NodeOptions().configure(environment, new PrintWriter(warnings));
    }

    private void assertRejected(String text, String... variables) {
        String error = assertThrows(ConfigException.class, () -> configure(variables)).getMessage();
        assertTrue(error.contains(text), error);
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private static String value(Config config, String key) {
        return config.entry(key).orElseThrow().value();
    }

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
        "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@a:9093, 1", "'KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@a:9093,2@b:9093', 3"})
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

    @Test
    void bitnamisCertificatesAreRequiredOfClientsToo() throws IOException {
        write("opt/bitnami/kafka/config/certs/kafka.keystore.pem", "certificate");
        write("opt/bitnami/kafka/config/certs/kafka.keystore.key", "key");

        Config config = configure("KAFKA_TLS_TYPE=PEM").config();

        assertEquals("required", value(config, "ssl.client.auth"));
        assertEquals("key", value(config, "ssl.keystore.key"));
        assertTrue(value(config, "ssl.truststore.location").endsWith("certs/kafka.truststore.pem"));
    }

    @Test
    void oneOfBitnamisListenersCanRequireCertificates() {
        Config config = configure("KAFKA_TLS_CLIENT_AUTH=none", "KAFKA_TLS_CONTROLLER_CLIENT_AUTH=required").config();

        assertEquals("required", value(config, "listener.name.controller.ssl.client.auth"));
        assertEquals("", warnings.toString());
        assertRejected("there is no listener CLIENTS", "KAFKA_TLS_CLIENTS_CLIENT_AUTH=required");
    }

    @Test
    void bitnamisUsersLogInWithPlain() {
        Config config = configure("KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092,CONTROLLER://:9093",
                "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "KAFKA_CFG_INTER_BROKER_LISTENER_NAME=SASL_PLAINTEXT",
                "KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=PLAIN",
                "KAFKA_CFG_LISTENER_NAME_SASL_PLAINTEXT_MAX_CONNECTIONS=9", "KAFKA_CLIENT_USERS=a",
                "KAFKA_CLIENT_PASSWORDS=b\"", "KAFKA_INTER_BROKER_USER=c", "KAFKA_INTER_BROKER_PASSWORD=d").config();

        assertEquals("org.apache.kafka.common.security.plain.PlainLoginModule required username=\"c\" password=\"d\""
                + " user_a=\"b\\\"\" user_c=\"d\";",
                value(config, "listener.name.sasl_plaintext.plain.sasl.jaas.config"));
        assertEquals("9", value(config, "listener.name.sasl_plaintext.max.connections"));
        assertRejected("--add-scram", "KAFKA_CFG_SASL_ENABLED_MECHANISMS=SCRAM-SHA-256");
        assertRejected("2 users, but", "KAFKA_CLIENT_USERS=a,e");
    }
}
