package dev.seedlog.specs.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A listener with SASL before, during and after authentication. */
class SaslAuthenticatorTest extends SingleNodeTest {

    private static final String USERS = "listener.name.clients.plain.sasl.jaas.config";
    private static final String LISTENER =
            "kafka.server:type=socket-server-metrics,listener=CLIENTS,networkProcessor=0.";
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder)
                .config("listener.name.clients.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .config(USERS, MODULE + "user_alice=\"secret\" user_bob=\"other\";");
    }

    private static SaslHandshakeResponse choose(WireClient client, int version, String mechanism) {
        return client.call(Api.SASL_HANDSHAKE, version, SaslHandshakeRequest.builder().mechanism(mechanism).build(),
                SaslHandshakeResponse::read);
    }

    private static SaslAuthenticateResponse say(WireClient client, String message) {
        return client.call(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(bytes(message))).build(), SaslAuthenticateResponse::read);
    }

    private static byte[] bytes(String message) {
        return message.getBytes(StandardCharsets.UTF_8);
    }

    private static String plain(String name, String password) {
        return "\u0000" + name + "\u0000" + password;
    }

    private static SaslAuthenticateResponse authenticate(WireClient client, String name, String password) {
        assertEquals(0, choose(client, 1, "PLAIN").errorCode());
        return say(client, plain(name, password));
    }

    private static boolean isServed(WireClient client) {
        return client.call(Api.LIST_GROUPS, 1, ListGroupsRequest.builder().build(), ListGroupsResponse::read)
                .errorCode() == 0;
    }

    @Test
    void onlyApiVersionsIsServedBeforeAuthentication() {
        ApiVersionsResponse versions = client.call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(),
                ApiVersionsResponse::read);
        assertTrue(versions.apiKeys().size() > 20);
        client.send(Api.LIST_GROUPS, 1, ListGroupsRequest.builder().build());
        client.awaitClosed();
        assertFalse(client.hasResponse());
    }

    @Test
    void apiVersionsAfterTheHandshakeFailsTheAuthentication() {
        choose(client, 1, "PLAIN");
        assertEquals(ErrorCode.ILLEGAL_SASL_STATE.code(), client.call(Api.API_VERSIONS, 0,
                ApiVersionsRequest.builder().build(), ApiVersionsResponse::read).errorCode());
        client.awaitClosed();
    }

    @Test
    void apiVersionsSucceedsOnlyOnceBeforeAuthentication() {
        assertEquals(ErrorCode.NONE.code(), apiVersionsError(0));
        sendApiVersions(0);
        assertClosedWithoutResponse();
    }

    @Test
    void apiVersionsCanBeRetriedAfterAnUnsupportedVersion() {
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), apiVersionsError(99));
        assertEquals(ErrorCode.NONE.code(), apiVersionsError(0));
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        assertEquals(ErrorCode.NONE.code(), apiVersionsError(0));
    }

    @Test
    void apiVersionsRetriesAreLimited() {
        for (int i = 0; i < 3; i++) {
            assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), apiVersionsError(99));
        }
        sendApiVersions(99);
        assertClosedWithoutResponse();
    }

    @Test
    void apiVersionsClosesAnExpiredSession() {
        restartWith("connections.max.reauth.ms", "1000");
        authenticate(client, "alice", "secret");
        cluster.runFor(Duration.ofSeconds(2));
        sendApiVersions(0);
        assertClosedWithoutResponse();
    }

    @Test
    void saslAuthenticateBeforeTheHandshakeClosesTheConnection() {
        client.send(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder().build());
        assertClosedWithoutResponse();
    }

    @Test
    void aSecondHandshakeFailsTheAuthentication() {
        choose(client, 1, "PLAIN");
        assertEquals(ErrorCode.ILLEGAL_SASL_STATE.code(), choose(client, 1, "PLAIN").errorCode());
        assertClosedWithoutResponse();
    }

    private void sendApiVersions(int version) {
        byte[] frame = WireClient.frame(Api.API_VERSIONS, 0, 1, ApiVersionsRequest.builder().build());
        client.sendRaw(ByteBuffer.wrap(frame).putShort(Integer.BYTES + Short.BYTES, (short) version).array());
    }

    private short apiVersionsError(int version) {
        sendApiVersions(version);
        return client.receive(Api.API_VERSIONS, 0, ApiVersionsResponse::read).errorCode();
    }

    private void assertClosedWithoutResponse() {
        cluster.runFor(Duration.ofSeconds(1));
        assertTrue(client.isClosed());
        assertFalse(client.hasResponse());
    }

    @Test
    void aClientThatHasAuthenticatedIsServed() {
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        assertTrue(isServed(client));
        assertEquals(ErrorCode.ILLEGAL_SASL_STATE.code(), choose(client, 1, "PLAIN").errorCode());
        assertEquals(ErrorCode.ILLEGAL_SASL_STATE.code(), say(client, plain("bob", "other")).errorCode());
        assertTrue(isServed(client));
    }

    @Test
    void oldClientsSendMessagesWithoutHeaders() {
        assertEquals(0, choose(client, 0, "PLAIN").errorCode());
        byte[] message = bytes(plain("alice", "secret"));
        client.sendRaw(ByteBuffer.allocate(4 + message.length).putInt(message.length).put(message).array());
        assertEquals(0, client.receiveFrame().length);
        assertTrue(isServed(client));

        WireClient wrong = node.connect();
        choose(wrong, 0, "PLAIN");
        wrong.sendRaw(ByteBuffer.allocate(5).putInt(1).put((byte) 1).array());
        wrong.awaitClosed();
        assertFalse(wrong.hasResponse());
    }

    @Test
    void clientsChooseAmongTheEnabledMechanisms() {
        SaslHandshakeResponse rejected = choose(client, 1, "GSSAPI");
        assertEquals(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code(), rejected.errorCode());
        assertEquals(List.of("PLAIN", "SCRAM-SHA-256"), rejected.mechanisms());
        client.awaitClosed();
        restartWith("listener.name.clients.sasl.enabled.mechanisms", "PLAIN");
        assertEquals(List.of("PLAIN"), choose(client, 1, "SCRAM-SHA-256").mechanisms());
    }

    @Test
    void theResponseToAFailedAuthenticationIsDelayed() {
        restartWith("connection.failed.authentication.delay.ms", "7000");
        choose(client, 1, "PLAIN");
        client.send(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(bytes(plain("alice", "guess")))).build());
        // Later requests are not read, and do not speed up the response.
        client.send(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(bytes(plain("alice", "secret")))).build());
        cluster.runFor(Duration.ofMillis(6_500));
        assertFalse(client.hasResponse());
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED.code(),
                client.receive(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateResponse::read).errorCode());
        client.awaitClosed();
        assertFalse(client.hasResponse());
    }

    @Test
    void passwordsCanBeSetForEachListener() {
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED.code(), authenticate(client, "carol", "x").errorCode());
        restartWith(USERS, MODULE + "user_carol=x;");
        assertEquals(0, authenticate(client, "carol", "x").errorCode());
    }

    @Test
    void aRequestBeforeAuthenticationMustBeSmall() {
        restartWith("sasl.server.max.receive.size", "100");
        WireClient large = node.connect();
        large.sendRaw(ByteBuffer.allocate(4).putInt(101).array());
        large.awaitClosed();
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        assertTrue(client.call(Api.LIST_GROUPS, 4, ListGroupsRequest.builder()
                .statesFilter(List.of("a".repeat(1_000))).build(), ListGroupsResponse::read).groups().isEmpty());
    }

    @Test
    void unauthenticatedClientsDoNotUseUpTheMemoryOfOthers() {
        restartWith("socket.request.max.bytes", "1000000", "queued.max.request.bytes", "1000000");
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        for (int i = 0; i < 40; i++) {
            node.connect().sendRaw(ByteBuffer.allocate(4).putInt(60_000).array());
        }
        byte[] request = WireClient.frame(Api.LIST_GROUPS, 4, 1, ListGroupsRequest.builder()
                .statesFilter(List.of("a".repeat(20_000))).build());
        client.sendRaw(Arrays.copyOf(request, 5_000));
        cluster.runFor(Duration.ofMillis(100));
        client.sendRaw(Arrays.copyOfRange(request, 5_000, request.length));
        assertTrue(client.receive(Api.LIST_GROUPS, 4, ListGroupsResponse::read).groups().isEmpty());

        // An authentication request can be as large as an OAUTHBEARER token.
        WireClient inPieces = node.connect();
        choose(inPieces, 1, "PLAIN");
        byte[] authenticate = WireClient.frame(Api.SASL_AUTHENTICATE, 2, 1, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(bytes(plain("alice", "x".repeat(16 * 1024))))).build());
        inPieces.sendRaw(Arrays.copyOf(authenticate, 10));
        cluster.runFor(Duration.ofMillis(100));
        inPieces.sendRaw(Arrays.copyOfRange(authenticate, 10, authenticate.length));
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED.code(),
                inPieces.receive(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateResponse::read).errorCode());
    }

    @Test
    void unfinishedAuthenticationsStayWithinTheBudget() {
        restartWith("socket.request.max.bytes", "1000000", "queued.max.request.bytes", "1000000");
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        List<WireClient> unfinished = new ArrayList<>();
        for (int i = 0; i < 20 * shards(); i++) {
            unfinished.add(node.connect());
            choose(unfinished.get(i), 1, "SCRAM-SHA-256");
            unfinished.get(i).send(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder()
                    .authBytes(BufferSlice.of(bytes("n,,n=unknown,r=" + "x".repeat(30_000)))).build());
        }
        cluster.runFor(Duration.ofMillis(100));
        assertTrue(unfinished.stream().filter(each -> !each.isClosed()).count() <= 4L * shards());
        assertTrue(isServed(client));
        assertEquals(0, authenticate(node.connect(), "bob", "other").errorCode());
    }

    @Test
    void theDecisionsAboutDeniedNamesStayWithinAPartOfTheBudget() {
        restartWith("socket.request.max.bytes", "1000000", "queued.max.request.bytes", "1000000", "super.users",
                "User:ANONYMOUS", "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        authenticate(client, "alice", "secret");
        String used = "kafka.network:type=SocketServer,name=MemoryPoolUsed";
        double before = node.metrics().get(used);
        for (int i = 0; i < 30; i++) {
            client.call(Api.METADATA, 4, MetadataRequest.builder()
                    .topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(i + "x".repeat(5_000)).build()))
                    .build(),
                    MetadataResponse::read);
            assertTrue(i > 0 || node.metrics().get(used) > before + 5_000, "a decision is charged");
        }
        assertTrue(node.metrics().get(used) < before + 100_000);
    }

    @Test
    void authenticationHasADeadline() {
        restartWith("seedlog.authentication.timeout.ms", "5000");
        authenticate(client, "alice", "secret");
        WireClient silent = node.connect();
        WireClient talking = node.connect();
        cluster.runFor(Duration.ofSeconds(3));
        choose(talking, 1, "PLAIN");
        cluster.runFor(Duration.ofSeconds(1));
        assertFalse(silent.isClosed());
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(silent.isClosed() && talking.isClosed());
        assertTrue(isServed(client));
    }

    @Test
    void aSessionEndsUnlessTheClientAuthenticatesAgain() {
        restartWith("connections.max.reauth.ms", "10000");
        WireClient idle = node.connect();
        assertEquals(10_000, authenticate(idle, "alice", "secret").sessionLifetimeMs());
        authenticate(client, "alice", "secret");
        cluster.runFor(Duration.ofMillis(9_000));
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        cluster.runFor(Duration.ofMillis(2_000));
        assertTrue(isServed(client));
        idle.send(Api.LIST_GROUPS, 1, ListGroupsRequest.builder().build());
        idle.awaitClosed();
        assertFalse(idle.hasResponse());
        assertEquals(1, node.metrics().get("kafka.network:type=SocketServer,name=ExpiredConnectionsKilledCount"));
        assertEquals(1, node.metrics().get(LISTENER + "expired-connections-killed-count"));
    }

    @Test
    void authenticationsAreCounted() {
        restartWith("connections.max.reauth.ms", "10000");
        authenticate(client, "alice", "secret");
        WireClient old = node.connect();
        choose(old, 1, "PLAIN");
        old.call(Api.SASL_AUTHENTICATE, 0, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(bytes(plain("bob", "other")))).build(), SaslAuthenticateResponse::read);
        authenticate(node.connect(), "alice", "guess");
        assertAuthentications("successful-authentication", 2);
        assertAuthentications("successful-authentication-no-reauth", 1);
        assertAuthentications("failed-authentication", 1);
        cluster.runFor(Duration.ofMillis(2_000));
        assertEquals(0, authenticate(client, "alice", "secret").errorCode());
        cluster.runFor(Duration.ofMillis(2_000));
        authenticate(client, "bob", "other");
        assertAuthentications("successful-authentication", 2);
        assertAuthentications("failed-authentication", 1);
        assertAuthentications("successful-reauthentication", 1);
        assertAuthentications("failed-reauthentication", 1);
        assertTrue(node.metrics().get(LISTENER + "reauthentication-latency-max") > 0);
    }

    private void assertAuthentications(String event, int count) {
        assertEquals(count, node.metrics().get(LISTENER + event + "-total"), event);
    }

    @Test
    void aSessionKeepsItsUser() {
        restartWith("connections.max.reauth.ms", "10000");
        authenticate(client, "alice", "secret");
        cluster.runFor(Duration.ofMillis(2_000));
        assertEquals(ErrorCode.SASL_AUTHENTICATION_FAILED.code(), authenticate(client, "bob", "other").errorCode());
        client.awaitClosed();
    }
}
