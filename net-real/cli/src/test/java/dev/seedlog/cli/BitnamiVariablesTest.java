package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.JaasFile;
import dev.seedlog.quorum.storage.InitialMetadata;
import dev.seedlog.real.SystemRandom;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables of {@code bitnami/kafka} mean what they mean to that image's scripts. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the container image uses Linux paths")
class BitnamiVariablesTest extends ImageFixture {

    private static final String LISTENERS = "KAFKA_CFG_LISTENERS=CLIENT://:9092,NODES://:9094,CONTROLLER://:9093";
    private static final String SASL = "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CLIENT:SASL_PLAINTEXT,"
            + "NODES:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT";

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
    void bitnamisUsersAuthenticateWithPlain() {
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
        assertRejected("2 users, but", "KAFKA_CLIENT_USERS=a,e");
    }

    private NodeConfig withSasl() {
        return configure(LISTENERS, SASL, "KAFKA_CFG_INTER_BROKER_LISTENER_NAME=NODES",
                "KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512", "KAFKA_INTER_BROKER_PASSWORD=a,b]",
                "KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN", "KAFKA_CONTROLLER_PASSWORD=c",
                "KAFKA_CLIENT_USERS=ann;bob", "KAFKA_CLIENT_PASSWORDS=d;e");
    }

    @Test
    void aJaasFileIsOnlyReadForPasswordsMissingFromTheVariables() {
        JaasFile missing = section -> {
            throw new ConfigException("there is no such file");
        };
        NodeConfig withoutOwnPassword = configure(LISTENERS, SASL, "KAFKA_CFG_INTER_BROKER_LISTENER_NAME=NODES",
                "KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512",
                "KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN", "KAFKA_CONTROLLER_PASSWORD=c",
                "KAFKA_CLIENT_PASSWORDS=d");

        assertEquals(3, withSasl().withSasl(missing).sasl().listener("CLIENT").mechanisms().size());
        assertEquals("there is no such file",
                assertThrows(ConfigException.class, () -> withoutOwnPassword.withSasl(missing)).getMessage());
    }

    @Test
    void eachUserGetsACredentialForEachMechanism() {
        List<String> credentials = InitialMetadata.credentials(withSasl(), new SystemRandom()).stream()
                .map(record -> (UserScramCredentialRecord) record.value())
                .map(credential -> credential.name() + credential.mechanism()).toList();

        assertEquals(List.of("ann1", "bob1", "ann2", "bob2", "user2"), credentials);
    }

    @Test
    void nodesAuthenticateWithTheDefaultNamesAndClientsAreNoUsersOfControllers() {
        NodeConfig node = NodeConfig.of(withSasl().config());

        assertEquals("user", node.sasl().brokerAuthentication().username());
        assertEquals("a,b]", node.sasl().brokerAuthentication().password());
        assertEquals(Map.of("controller_user", "c"), node.sasl().listener("CONTROLLER").users());
        assertEquals("PLAIN", value(node.config(), "listener.name.controller.sasl.enabled.mechanisms"));
    }

    @Test
    void aMountedJaasFileReplacesTheLoginModules() throws IOException {
        write("bitnami/kafka/config/kafka_jaas.conf", "");

        assertEquals(Optional.empty(), withSasl().config().entry("listener.name.client.plain.sasl.jaas.config"));
    }

    @Test
    void variablesCanBeInFiles() throws IOException {
        write("secret", "hidden\n");

        Config config = configure(LISTENERS, SASL, "KAFKA_CLIENT_USERS=ann",
                "KAFKA_CLIENT_PASSWORDS_FILE=" + root.resolve("secret")).config();

        assertTrue(value(config, "listener.name.client.plain.sasl.jaas.config").contains("ann=\"hidden\""));
        assertEquals("", warnings.toString());
    }

    @Test
    void formerAndShortNamesPrevail() {
        Config config = configure("KAFKA_CFG_NUM_PARTITIONS=2", "KAFKA_NUM_PARTITIONS=3",
                "KAFKA_MAX_MESSAGE_BYTES=5000").config();

        assertEquals("3", value(config, "num.partitions"));
        assertEquals("5000", value(config, "message.max.bytes"));
    }

    @Test
    void theDefaultBootstrapServerMeansASoleVoter() {
        NodeConfig node = configure("KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=localhost:9093");

        assertEquals(List.of(), node.bootstrapControllers());
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_CFG_NUM_PARTITIONS=2, -1", "ALLOW_PLAINTEXT_LISTENER=yes, -1", "KAFKA_KRAFT_CLUSTER_ID=a, -1",
        "KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=2, 2", "KAFKA_NUM_PARTITIONS=2, 3"})
    void internalTopicsSuitAClusterOfAnySize(String variable, int replicas) {
        Config config = configure("KAFKA_NODE_ID=2", "KAFKA_PROCESS_ROLES=broker",
                "KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093", variable).config();

        assertEquals(replicas, config.getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR));
    }

    @Test
    void theClusterIdOfTheVolumePrevails() throws IOException {
        write("bitnami/kafka/data/meta.properties", "version=1\nnode.id=1\ncluster.id=stored\n");

        assertEquals(Optional.of("stored"), configure("KAFKA_KRAFT_CLUSTER_ID=given").clusterId());
        assertTrue(warnings.toString().contains("the cluster id given"), warnings.toString());
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_NODE_ID_COMMAND=hostname, Set KAFKA_NODE_ID instead", "KAFKA_OPTS_FILE=/a, Set KAFKA_OPTS",
        "KAFKA_SKIP_KRAFT_STORAGE_INIT=yes, no log directory is formatted",
        "KAFKA_CLIENT_PASSWORDS_FILE=/missing, does not exist", "KAFKA_TLS_TRUSTSTORE_FILE=/a, kafka.keystore.jks"})
    void aVariableThatCannotBeHonouredIsRejected(String variable, String error) {
        assertRejected(error, "KAFKA_CFG_LISTENERS=SSL://:9092,CONTROLLER://:9093", variable);
    }
}
