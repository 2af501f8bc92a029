package dev.seedlog.specs.cluster.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import dev.seedlog.wire.message.AlterUserScramCredentialsResponse;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.CreateDelegationTokenResponse;
import dev.seedlog.wire.sasl.SaltedPassword;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.ScramHash;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose nodes authenticate to each other: SCRAM between brokers, PLAIN at controllers. */
class InterNodeAuthenticationTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String NODES_AUTHENTICATION = "listener.name.nodes.scram-sha-512.sasl.jaas.config";

    private static SimulatedCluster.Builder withSasl() {
        return ClusterDriver.simulated(3)
                .config("listener.security.protocol.map",
                        "PLAINTEXT:SASL_PLAINTEXT,NODES:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
                .config("controller.listener.names", "CONTROLLER")
                .config("sasl.mechanism.controller.protocol", "PLAIN")
                .config("listener.name.controller.sasl.enabled.mechanisms", "PLAIN")
                .config("listener.name.controller.plain.sasl.jaas.config",
                        PLAIN + "username=node password=controllers user_node=controllers;")
                .brokerConfig("inter.broker.listener.name", "NODES")
                .brokerConfig("listener.name.nodes.sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512")
                .brokerConfig("listener.name.nodes.sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .brokerConfig("listener.name.plaintext.sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .brokerConfig(NODES_AUTHENTICATION, SCRAM + "username=node password=first;")
                .authenticateAs(new SaslCredentials(SaslMechanism.SCRAM_SHA_256, "app", "app", new SeededRandom(1)));
    }

    private static SimulatedCluster.Builder oneControllerTwoBrokers() {
        return withSasl().controllers(1).brokers(2).brokerConfig("listeners",
                "PLAINTEXT://node-{id}:9092,NODES://node-{id}:9094");
    }

    /** Formats the controllers with the first SCRAM credentials, as {@code --add-scram} does. */
    private static SimulatedCluster start(SimulatedCluster.Builder builder) {
        SimulatedCluster cluster = builder.build();
        SeededRandom random = new SeededRandom(1);
        List<MetadataRecord> credentials = List.of(
                ScramCredentialText.parse("SCRAM-SHA-512=[name=node,password=first]", random),
                ScramCredentialText.parse("SCRAM-SHA-256=[name=app,password=app]", random));
        FormatOptions options =
                new FormatOptions(cluster.clusterId(), InitialVoters.NONE, false, ClusterFeatures.LATEST, credentials);
        cluster.controllers().forEach(controller -> controller.format(options));
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.awaitServing();
        return cluster;
    }

    private static void setPassword(SimulatedCluster cluster, int broker, String name, String password) {
        byte[] salt = {1, 2, 3};
        AlterUserScramCredentialsResponse response =
                cluster.node(broker).call(
                        Api.ALTER_USER_SCRAM_CREDENTIALS, 0, AlterUserScramCredentialsRequest.builder()
                                .upsertions(List.of(ScramCredentialUpsertion.builder().name(name)
                                        .mechanism(ScramHash.SHA_512.id()).iterations(4_096).salt(BufferSlice.of(salt))
                                        .saltedPassword(
                                                BufferSlice.of(SaltedPassword.compute(ScramHash.SHA_512, password, salt,
                                                        4_096)))
                                        .build()))
                                .build(),
                        AlterUserScramCredentialsResponse::read);
        assertEquals(0, response.results().get(0).errorCode());
    }

    @Test
    void recordsAreReplicatedAndALeaderIsReplaced() {
        try (SimulatedCluster cluster = start(withSasl().brokers(3)
                .config("listeners",
                        "PLAINTEXT://node-{id}:9092,NODES://node-{id}:9094,CONTROLLER://node-{id}:9093"))) {
            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3).minInsyncReplicas(2));
            topic.produceAll(1, 3);
            cluster.node(1).kill();
            cluster.awaitLeader("orders", 0, 2);
            topic.produceAll(2, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstCredentialsCanBeInTheConfiguration(boolean runsFormatCommand) {
        try (SimulatedCluster cluster = oneControllerTwoBrokers().build()) {
            cluster.config("seedlog.cluster.id", cluster.clusterId()).config("seedlog.format.scram.credentials",
                    "SCRAM-SHA-512=[name=node,password=first] " + ScramCredentialText
                            .format(SaslMechanism.SCRAM_SHA_256, "app", "app", new SeededRandom(1)));
            if (runsFormatCommand) {
                cluster.node(1).format();
            }
            cluster.nodes().forEach(SimulatedNode::start);
            cluster.awaitServing();

            TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3).minInsyncReplicas(2)).produceAll(2, 3);
        }
    }

    @Test
    void brokersWithoutTheControllerRoleAuthenticateToItAndToEachOther() {
        try (SimulatedCluster cluster = start(oneControllerTwoBrokers())) {

            TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3).minInsyncReplicas(2)).produceAll(2, 3);
        }
    }

    @Test
    void brokersAuthenticateToASingleControllerWithScram() {
        try (SimulatedCluster cluster = start(oneControllerTwoBrokers()
                .config("sasl.mechanism.controller.protocol", "SCRAM-SHA-512")
                .config("listener.name.controller.sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .config("listener.name.controller.scram-sha-512.sasl.jaas.config",
                        SCRAM + "username=node password=first;"))) {

            TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3).minInsyncReplicas(2)).produceAll(2, 3);
        }
    }

    @Test
    void brokersChangeTheirOwnCredentialsWhileTheyRun() {
        try (SimulatedCluster cluster = start(oneControllerTwoBrokers()
                .config("connections.max.reauth.ms", "5000"))) {
            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3).minInsyncReplicas(2));
            setPassword(cluster, 2, "node-2027", "second");
            for (int id = 2; id <= 3; id++) {
                Map<String, String> authentication =
                        Map.of(NODES_AUTHENTICATION, SCRAM + "username=node-2027 password=second;");
                assertEquals(ErrorCode.NONE, cluster.call(ConfigCalls.alter(ConfigResource.broker(id), authentication,
                        new AdminCall.BrokerAt(cluster.node(id).address()))).error());
            }
            setPassword(cluster, 2, "node", "withdrawn");
            cluster.runFor(Duration.ofSeconds(15));

            topic.produceAll(2, 3);
        }
    }

    @Test
    void aDelegationTokenBelongsToTheClientOfTheBrokerThatForwardsTheRequest() {
        try (SimulatedCluster cluster =
                start(oneControllerTwoBrokers().config("delegation.token.secret.key", "secret"))) {

            CreateDelegationTokenResponse token = cluster.node(2).call(Api.CREATE_DELEGATION_TOKEN, 3,
                    CreateDelegationTokenRequest.builder().maxLifetimeMs(-1).build(),
                    CreateDelegationTokenResponse::read);
            assertEquals(0, token.errorCode());
            assertEquals("app", token.principalName());
        }
    }

    @Test
    void thePasswordOfTheNodesIsChangedOneNodeAfterTheOther() {
        try (SimulatedCluster cluster = start(oneControllerTwoBrokers())) {

            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3).minInsyncReplicas(2));
            setPassword(cluster, 2, "node-2027", "second");

            for (int id = 2; id <= 3; id++) {
                cluster.node(id).config(NODES_AUTHENTICATION, SCRAM + "username=node-2027 password=second;").restart();
                cluster.awaitIsr("orders", 0, List.of(2, 3));
            }
            topic.produceAll(topic.describe(2).leaderId(), 3);
        }
    }
}
