package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import dev.seedlog.wire.message.AlterUserScramCredentialsResponse;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.CreateDelegationTokenResponse;
import dev.seedlog.wire.sasl.SaltedPassword;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clusters whose nodes log in to each other: SCRAM between brokers, PLAIN at controllers. */
class NodesLogInTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String NODES_LOGIN = "listener.name.nodes.scram-sha-512.sasl.jaas.config";

    private static SimCluster cluster(String... roles) {
        return new SimCluster(3, SimOptions.calm(), roles)
                .withCredentials("SCRAM-SHA-512=[name=node,password=first]", "SCRAM-SHA-256=[name=app,password=app]")
                .with("listener.security.protocol.map",
                        "PLAINTEXT:SASL_PLAINTEXT,NODES:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
                .with("controller.listener.names", "CONTROLLER")
                .with("sasl.mechanism.controller.protocol", "PLAIN")
                .with("listener.name.controller.sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.controller.plain.sasl.jaas.config",
                        PLAIN + "username=node password=controllers user_node=controllers;")
                .withOfBrokers("inter.broker.listener.name", "NODES")
                .withOfBrokers("listener.name.nodes.sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512")
                .withOfBrokers("listener.name.nodes.sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .withOfBrokers("listener.name.plaintext.sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .withOfBrokers(NODES_LOGIN, SCRAM + "username=node password=first;")
                .loginAs(new SaslCredentials(SaslMechanism.SCRAM_SHA_256, "app", "app", new SeededRandom(1)));
    }

    private static void setPassword(SimCluster cluster, int broker, String name, String password) {
        byte[] salt = {1, 2, 3};
        AlterUserScramCredentialsResponse response = cluster.call(cluster.member(broker).clients(),
                Api.ALTER_USER_SCRAM_CREDENTIALS, 0, AlterUserScramCredentialsRequest.builder()
                        .upsertions(List.of(ScramCredentialUpsertion.builder().name(name)
                                .mechanism(ScramHash.SHA_512.id()).iterations(4_096).salt(BufferSlice.of(salt))
                                .saltedPassword(BufferSlice.of(SaltedPassword.compute(ScramHash.SHA_512, password, salt,
                                        4_096)))
                                .build()))
                        .build(),
                AlterUserScramCredentialsResponse::read);
        assertEquals(0, response.results().get(0).errorCode());
    }

    @Test
    void recordsAreReplicatedAndALeaderIsReplaced() {
        SimCluster cluster = cluster(SimCluster.BOTH, SimCluster.BOTH, SimCluster.BOTH);
        cluster.with("listeners", "PLAINTEXT://node{id}:9092,NODES://node{id}:9094,CONTROLLER://node{id}:9093");
        cluster.start().awaitReady();
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2, 3);
        topic.produceAll(1, 3);
        cluster.member(1).machine().kill();
        topic.awaitLeader(2, 2).produceAll(2, 3);
    }

    @Test
    void brokersWithoutTheControllerRoleLogInToItAndToEachOther() {
        SimCluster cluster = cluster("controller", "broker", "broker");
        cluster.withOfBrokers("listeners", "PLAINTEXT://node{id}:9092,NODES://node{id}:9094");
        cluster.start().awaitReady();
        new SimTopic(cluster, "orders", 2, 2, 3).produceAll(2, 3);
    }

    @Test
    void aDelegationTokenBelongsToTheClientOfTheBrokerThatForwardsTheRequest() {
        SimCluster cluster = cluster("controller", "broker", "broker").with("delegation.token.secret.key", "secret");
        cluster.withOfBrokers("listeners", "PLAINTEXT://node{id}:9092,NODES://node{id}:9094");
        cluster.start().awaitReady();
        CreateDelegationTokenResponse token = cluster.call(cluster.member(2).clients(), Api.CREATE_DELEGATION_TOKEN, 3,
                CreateDelegationTokenRequest.builder().maxLifetimeMs(-1).build(), CreateDelegationTokenResponse::read);
        assertEquals(0, token.errorCode());
        assertEquals("app", token.principalName());
    }

    @Test
    void thePasswordOfTheNodesIsChangedOneNodeAfterTheOther() {
        SimCluster cluster = cluster("controller", "broker", "broker");
        cluster.withOfBrokers("listeners", "PLAINTEXT://node{id}:9092,NODES://node{id}:9094");
        cluster.start().awaitReady();
        SimTopic topic = new SimTopic(cluster, "orders", 2, 2, 3);
        setPassword(cluster, 2, "node-2027", "second");
        cluster.withOfBrokers(NODES_LOGIN, SCRAM + "username=node-2027 password=second;");
        for (int id = 2; id <= 3; id++) {
            SimCluster.Member member = cluster.member(id);
            member.machine().stop();
            cluster.await("node " + id + " has stopped", () -> !member.machine().running());
            cluster.start(member);
            cluster.awaitReady();
            topic.awaitIsr(2, 2, 3);
        }
        topic.produceAll(topic.seenBy(2).leaderId(), 3);
    }
}
