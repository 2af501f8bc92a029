package dev.seedlog.specs.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** SASL settings that an administrator changes while the broker runs. */
@OnOneAndThreeShards
class DynamicAuthenticationTest extends SingleNodeTest {

    private static final String USERS = "listener.name.clients.plain.sasl.jaas.config";
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder).config(MECHANISMS, "PLAIN")
                .config(USERS, MODULE + "username=admin password=admin user_admin=admin user_alice=old;");
    }

    @Test
    void usersChangeImmediatelyAndStayAfterARestart() {
        assertTrue(completeSasl(client, "admin", "admin"));
        set(USERS, MODULE + "user_admin=admin user_alice=new;");
        for (int life = 0; life < 2; life++) {
            for (int shard = 0; shard < shards(); shard++) {
                assertTrue(completeSasl(node.connect(), "alice", "new"));
            }
            assertFalse(completeSasl(node.connect(), "alice", "old"));
            node.kill();
            startAgain();
        }
        assertTrue(completeSasl(client, "admin", "admin"));
        assertEquals(0, alter(ConfigOperation.DELETE, USERS, null).errorCode());
        assertTrue(completeSasl(node.connect(), "alice", "old"));
    }

    @Test
    void aWithdrawnPasswordEndsASessionAtItsNextAuthentication() {
        assertTrue(completeSasl(client, "admin", "admin"));
        set("listener.name.clients.connections.max.reauth.ms", "10000");
        WireClient alice = node.connect();
        assertTrue(completeSasl(alice, "alice", "old"));
        set(USERS, MODULE + "user_admin=admin;");
        cluster.runFor(Duration.ofSeconds(2));
        assertFalse(completeSasl(alice, "alice", "old"));
        alice.awaitClosed();
    }

    @Test
    void mechanismsChangeWhileAnAuthenticationIsInProgress() {
        assertTrue(completeSasl(client, "admin", "admin"));
        WireClient slow = node.connect();
        assertEquals(0, choose(slow).errorCode());
        set(MECHANISMS, "SCRAM-SHA-512");
        assertEquals(List.of("SCRAM-SHA-512"), choose(node.connect()).mechanisms());
        assertTrue(authenticate(slow, "alice", "old"));
        assertEquals(0, alter(ConfigOperation.APPEND, MECHANISMS, "PLAIN").errorCode());
        assertTrue(completeSasl(node.connect(), "alice", "old"));
    }

    @Test
    void unsafeChangesAreRejected() {
        restartWith("inter.broker.listener.name", "CLIENTS", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "config.providers", "env");
        assertTrue(completeSasl(client, "admin", "admin"));
        assertRejected(USERS, MODULE + "username=admin password=admin;", "would fail to authenticate this broker");
        assertRejected(USERS, MODULE + "user_admin=secret", "it must end with ';'");
        assertRejected(USERS, MODULE + "user_admin=\"${env:PASSWORD}\";", "only resolved at startup");
        assertRejected(USERS.replace("clients", "client"), MODULE + ";", "there is no listener CLIENT");
        assertRejected(USERS.replace(
                "clients", "controller"), MODULE + ";", "nodes authenticate to controllers before");
        assertRejected(MECHANISMS, "SCRAM-SHA-256", "does not enable PLAIN");
        assertRejected(MECHANISMS, "PLAIN,OAUTHBEARER", "tokens without a signature are not accepted");
        // The list begins with the default, which is GSSAPI.
        assertEquals(ErrorCode.INVALID_REQUEST.code(), alter(ConfigOperation.APPEND, MECHANISMS, "PLAIN").errorCode());
        assertTrue(completeSasl(node.connect(), "alice", "old"));
    }

    @Test
    void textThatNamesNoProviderIsAnOrdinaryPassword() {
        assertTrue(completeSasl(client, "admin", "admin"));
        set("config.providers", "file");
        set(USERS, MODULE + "user_alice=\"${env:PASSWORD}\";");
        assertTrue(completeSasl(node.connect(), "alice", "${env:PASSWORD}"));

        assertRejected(USERS, MODULE + "user_alice=\"${file:/users:secret}\";", "only resolved at startup");
        assertRejected("config.providers", "env", "only resolved at startup");
    }

    @Test
    void aStoredReferenceIsNoPasswordAndCanBeReplaced() {
        assertTrue(completeSasl(client, "admin", "admin"));
        set(USERS, MODULE + "user_alice=\"${env:PASSWORD}\";");
        restartWith("config.providers", "env");
        assertFalse(completeSasl(node.connect(), "alice", "${env:PASSWORD}"));

        assertTrue(completeSasl(client, "admin", "admin"));
        set("max.connections", "1000");
        set(USERS, MODULE + "user_alice=new;");
        assertTrue(completeSasl(node.connect(), "alice", "new"));
    }

    @Test
    void otherNodesOnlyAcceptDeletions() {
        assertTrue(completeSasl(client, "admin", "admin"));
        set(USERS, MODULE + "user_admin=admin user_alice=new;");
        assertRejected(alter(client, 2, ConfigOperation.SET, USERS, MODULE + ";"), "to the broker itself");

        client = cluster.connect(node.controllerAddress());
        assertRejected(USERS, MODULE + "user_admin=\"${env:PASSWORD}\";", "to the broker itself");
        assertRejected(MECHANISMS, "SCRAM-SHA-256", "to the broker itself");
        assertEquals(0, alter(ConfigOperation.DELETE, USERS, null).errorCode());
        cluster.runFor(Duration.ofSeconds(1));
        assertTrue(completeSasl(node.connect(), "alice", "old"));
    }

    private static SaslHandshakeResponse choose(WireClient connection) {
        return connection.call(Api.SASL_HANDSHAKE, 1, SaslHandshakeRequest.builder().mechanism("PLAIN").build(),
                SaslHandshakeResponse::read);
    }

    private static boolean authenticate(WireClient connection, String name, String password) {
        byte[] message = String.join("\0", "", name, password).getBytes(StandardCharsets.UTF_8);
        return connection.call(Api.SASL_AUTHENTICATE, 2,
                SaslAuthenticateRequest.builder().authBytes(BufferSlice.of(message)).build(),
                SaslAuthenticateResponse::read).errorCode() == 0;
    }

    private static boolean completeSasl(WireClient connection, String name, String password) {
        assertEquals(0, choose(connection).errorCode());
        return authenticate(connection, name, password);
    }

    private void set(String name, String value) {
        AlterConfigsResourceResponse response = alter(ConfigOperation.SET, name, value);
        assertEquals(0, response.errorCode(), response.errorMessage());
    }

    private void assertRejected(String name, String value, String why) {
        assertRejected(alter(ConfigOperation.SET, name, value), why);
    }

    private static void assertRejected(AlterConfigsResourceResponse response, String why) {
        assertEquals(ErrorCode.INVALID_REQUEST.code(), response.errorCode(), why);
        assertTrue(response.errorMessage().contains(why) && !response.errorMessage().contains("secret"),
                response.errorMessage());
    }

    private AlterConfigsResourceResponse alter(ConfigOperation operation, String name, String value) {
        return alter(client, node.id(), operation, name, value);
    }

    private static AlterConfigsResourceResponse alter(WireClient connection, int brokerId, ConfigOperation operation,
            String name, String value) {
        AlterableConfig change =
                AlterableConfig.builder().name(name).value(value).configOperation((byte) operation.ordinal()).build();
        return connection.call(Api.INCREMENTAL_ALTER_CONFIGS, 1, IncrementalAlterConfigsRequest.builder()
                .resources(List.of(AlterConfigsResource.builder().resourceType(ConfigResource.BROKER)
                        .resourceName(Integer.toString(brokerId)).configs(List.of(change)).build()))
                .build(), IncrementalAlterConfigsResponse::read).responses().get(0);
    }
}
