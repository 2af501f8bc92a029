package dev.seedlog.specs.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.logging.CollectedLog;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.plugin.SimulatedPlugins;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.CreateDelegationTokenRequest;
import dev.seedlog.wire.message.CreateDelegationTokenRequest.CreatableRenewers;
import dev.seedlog.wire.message.CreateDelegationTokenResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest;
import dev.seedlog.wire.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse;
import dev.seedlog.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import dev.seedlog.wire.message.ExpireDelegationTokenRequest;
import dev.seedlog.wire.message.ExpireDelegationTokenResponse;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.RenewDelegationTokenRequest;
import dev.seedlog.wire.message.RenewDelegationTokenResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.Test;

/** Delegation tokens: their permissions, expiry and authentication. */
class DelegationTokenTest extends SingleNodeTest {

    private static final long MINUTE_MS = 60_000;
    private static final byte USER = 7;
    private static final byte CREATE_TOKENS = 13;
    private static final byte DESCRIBE_TOKENS = 14;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder)
                .config("listener.name.clients.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .config("listener.name.clients.plain.sasl.jaas.config", "org.apache.kafka.common.security.plain"
                        + ".PlainLoginModule required user_admin=x user_alice=x user_bob=x user_carol=x;")
                .config("delegation.token.secret.key", "secret");
    }

    private static SaslAuthenticateResponse say(WireClient client, byte[] message) {
        return client.call(Api.SASL_AUTHENTICATE, 2, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(message)).build(), SaslAuthenticateResponse::read);
    }

    private static void choose(WireClient client, String mechanism) {
        assertEquals(0, client.call(Api.SASL_HANDSHAKE, 1, SaslHandshakeRequest.builder().mechanism(mechanism).build(),
                SaslHandshakeResponse::read).errorCode());
    }

    private WireClient authenticate(String user) {
        WireClient client = node.connect();
        choose(client, "PLAIN");
        assertEquals(0, say(client, ("\u0000" + user + "\u0000x").getBytes(StandardCharsets.UTF_8)).errorCode());
        return client;
    }

    /** Authenticates with a token, as Kafka's client does. */
    private static SaslAuthenticateResponse authenticate(WireClient client, String tokenId, byte[] hmac)
            throws Exception {
        ScramSaslClient sasl = new ScramSaslClient(ScramMechanism.SCRAM_SHA_256, callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(tokenId);
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword(Base64.getEncoder().encodeToString(hmac).toCharArray());
                } else if (callback instanceof ScramExtensionsCallback extensions) {
                    extensions.extensions(Map.of("tokenauth", "true"));
                }
            }
        });
        choose(client, "SCRAM-SHA-256");
        SaslAuthenticateResponse response = say(client, sasl.evaluateChallenge(new byte[0]));
        while (response.errorCode() == 0 && !sasl.isComplete()) {
            byte[] next = sasl.evaluateChallenge(response.authBytes().toByteArray());
            response = sasl.isComplete() ? response : say(client, next);
        }
        return response;
    }

    private static CreateDelegationTokenResponse create(WireClient client, String owner, long lifetimeMs,
            String... renewers) {
        return client.call(Api.CREATE_DELEGATION_TOKEN, 3, CreateDelegationTokenRequest.builder()
                .ownerPrincipalType(owner == null ? null : "User").ownerPrincipalName(owner).maxLifetimeMs(lifetimeMs)
                .renewers(Arrays.stream(renewers).map(name -> CreatableRenewers.builder().principalType("User")
                        .principalName(name).build()).toList())
                .build(), CreateDelegationTokenResponse::read);
    }

    private static CreateDelegationTokenResponse create(WireClient client) {
        CreateDelegationTokenResponse token = create(client, null, -1);
        assertEquals(0, token.errorCode());
        return token;
    }

    private static RenewDelegationTokenRequest renewal(BufferSlice hmac, long periodMs) {
        return RenewDelegationTokenRequest.builder().hmac(hmac).renewPeriodMs(periodMs).build();
    }

    private static RenewDelegationTokenResponse renew(WireClient client, BufferSlice hmac, long periodMs) {
        return client.call(Api.RENEW_DELEGATION_TOKEN, 2, renewal(hmac, periodMs), RenewDelegationTokenResponse::read);
    }

    private static ExpireDelegationTokenResponse expire(WireClient client, BufferSlice hmac, long periodMs) {
        return client.call(Api.EXPIRE_DELEGATION_TOKEN, 2, ExpireDelegationTokenRequest.builder().hmac(hmac)
                .expiryTimePeriodMs(periodMs).build(), ExpireDelegationTokenResponse::read);
    }

    private static DescribeDelegationTokenResponse describe(WireClient client, String... users) {
        return client.call(Api.DESCRIBE_DELEGATION_TOKEN, 3, DescribeDelegationTokenRequest.builder()
                .owners(users.length == 0 ? null : Arrays.stream(users).map(name -> DescribeDelegationTokenOwner
                        .builder().principalType("User").principalName(name).build()).toList())
                .build(),
                DescribeDelegationTokenResponse::read);
    }

    private static void assertError(ErrorCode expected, short code) {
        assertEquals(expected, ErrorCode.forCode(code));
    }

    @Test
    void aPrincipalBuilderDoesNotGiveTokensToPlaintextClients() {
        restartWith("principal.builder.class", SimulatedPlugins.CLASS_NAME, SimulatedPlugins.USER_WITHOUT_SASL,
                "alice");
        BufferSlice hmac = create(authenticate("alice")).hmac();
        WireClient plaintext = cluster.connect(new HostPort(node.host(), 9094));
        List.of(create(plaintext, null, -1).errorCode(), describe(plaintext).errorCode(),
                renew(plaintext, hmac, -1).errorCode(), expire(plaintext, hmac, -1).errorCode())
                .forEach(code -> assertError(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, code));
    }

    @Test
    void aTokenAuthenticatesItsOwnerUntilItExpires() throws Exception {
        WireClient alice = authenticate("alice");
        CreateDelegationTokenResponse token = create(alice, null, MINUTE_MS);
        byte[] hmac = token.hmac().toByteArray();
        WireClient worker = node.connect();
        SaslAuthenticateResponse authenticate = authenticate(worker, token.tokenId(), hmac);
        assertEquals(0, authenticate.errorCode());
        assertTrue(authenticate.sessionLifetimeMs() > 0 && authenticate.sessionLifetimeMs() <= MINUTE_MS);
        assertError(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, create(worker, null, -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, renew(worker, token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, describe(worker).errorCode());

        hmac[0]++;
        assertError(ErrorCode.SASL_AUTHENTICATION_FAILED,
                authenticate(node.connect(), token.tokenId(), hmac).errorCode());
        assertError(ErrorCode.SASL_AUTHENTICATION_FAILED, authenticate(node.connect(), "unknown", hmac).errorCode());
        hmac[0]--;
        assertEquals(0, expire(alice, token.hmac(), -1).errorCode());
        assertError(ErrorCode.SASL_AUTHENTICATION_FAILED,
                authenticate(node.connect(), token.tokenId(), hmac).errorCode());
        cluster.runFor(Duration.ofMillis(MINUTE_MS));
        worker.send(Api.LIST_GROUPS, 1, ListGroupsRequest.builder().build());
        worker.awaitClosed();
        assertFalse(worker.hasResponse());
    }

    @Test
    void aRevokedTokenDeniesAWaitingFetchAndEndsItsSession() throws Exception {
        WireClient alice = authenticate("alice");
        assertEquals(0, alice.call(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name("a").numPartitions(1).replicationFactor((short) 1)
                        .build()))
                .build(), CreateTopicsResponse::read).topics().get(0).errorCode());
        CreateDelegationTokenResponse token = create(alice);
        WireClient worker = node.connect();
        assertEquals(0, authenticate(worker, token.tokenId(), token.hmac().toByteArray()).errorCode());
        worker.send(Api.FETCH, DataPath.FETCH_VERSION,
                DataPath.fetchRequest("a", DataPath.from(0, 0)).minBytes(1).maxWaitMs(10_000).build());
        cluster.runFor(Duration.ofMillis(100));

        assertEquals(0, expire(alice, token.hmac(), -1).errorCode());
        assertEquals(0, DataPath.produce(alice, "a", 0, DataPath.batch(1)).errorCode());
        assertError(ErrorCode.TOPIC_AUTHORIZATION_FAILED, DataPath.partitions(
                worker.receive(Api.FETCH, DataPath.FETCH_VERSION, FetchResponse::read)).get(0).errorCode());
        worker.send(Api.LIST_GROUPS, 1, ListGroupsRequest.builder().build());
        worker.awaitClosed();
        assertFalse(worker.hasResponse());
    }

    @Test
    void aTokenIsRenewedUntilItsLifetimeEnds() {
        restartWith("delegation.token.max.lifetime.ms", "10000", "delegation.token.expiry.time.ms", "4000");
        WireClient alice = authenticate("alice");
        CreateDelegationTokenResponse token = create(alice);
        assertEquals(10_000, token.maxTimestampMs() - token.issueTimestampMs());
        assertEquals(4_000, token.expiryTimestampMs() - token.issueTimestampMs());
        CreateDelegationTokenResponse brief = create(alice, null, 2_000);
        assertEquals(brief.issueTimestampMs() + 2_000, brief.maxTimestampMs());
        assertEquals(brief.maxTimestampMs(), brief.expiryTimestampMs());

        cluster.runFor(Duration.ofMillis(3_000));
        assertError(ErrorCode.DELEGATION_TOKEN_EXPIRED, renew(alice, brief.hmac(), -1).errorCode());
        long once = renew(alice, token.hmac(), Long.MAX_VALUE).expiryTimestampMs();
        assertTrue(once >= token.issueTimestampMs() + 7_000 && once < token.maxTimestampMs());
        cluster.runFor(Duration.ofMillis(3_900));
        assertEquals(token.maxTimestampMs(), renew(alice, token.hmac(), -1).expiryTimestampMs());
        assertEquals(token.maxTimestampMs(), expire(alice, token.hmac(), Long.MAX_VALUE).expiryTimestampMs());
        cluster.runFor(Duration.ofMillis(3_900));
        assertError(ErrorCode.DELEGATION_TOKEN_EXPIRED, renew(alice, token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_EXPIRED, expire(alice, token.hmac(), 1).errorCode());
        assertEquals(0, expire(alice, token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_NOT_FOUND, expire(alice, token.hmac(), -1).errorCode());
    }

    @Test
    void expiredTokensAreRemovedFromTimeToTime() {
        restartWith("delegation.token.expiry.check.interval.ms", "60000");
        WireClient alice = authenticate("alice");
        create(alice, null, 1_000);
        CreateDelegationTokenResponse kept = create(alice);
        cluster.runFor(Duration.ofMillis(30_000));
        assertEquals(2, describe(alice).tokens().size());
        cluster.runFor(Duration.ofMillis(60_000));
        assertEquals(List.of(kept.tokenId()),
                describe(alice).tokens().stream().map(DescribedDelegationToken::tokenId).toList());
    }

    @Test
    void onlyTheOwnerAndRenewersChangeAToken() {
        WireClient alice = authenticate("alice");
        CreateDelegationTokenResponse token = create(alice, null, -1, "bob");
        assertEquals(0, renew(authenticate("bob"), token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH,
                renew(authenticate("carol"), token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH,
                expire(authenticate("carol"), token.hmac(), -1).errorCode());
        assertEquals(1, describe(alice, "bob").tokens().size());
        assertEquals(0, describe(alice, "carol").tokens().size());
        assertError(ErrorCode.INVALID_PRINCIPAL_TYPE, alice.call(Api.CREATE_DELEGATION_TOKEN, 3,
                CreateDelegationTokenRequest.builder().renewers(List.of(CreatableRenewers.builder()
                        .principalType("Group").principalName("all").build())).build(),
                CreateDelegationTokenResponse::read).errorCode());
    }

    @Test
    void withoutAKeyThereAreNoTokens() throws Exception {
        CreateDelegationTokenResponse token = create(authenticate("alice"));
        restartWith("delegation.token.secret.key", "");
        WireClient alice = authenticate("alice");
        assertError(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, create(alice, null, -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, renew(alice, token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, expire(alice, token.hmac(), -1).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, describe(alice).errorCode());
        assertError(ErrorCode.SASL_AUTHENTICATION_FAILED,
                authenticate(node.connect(), token.tokenId(), token.hmac().toByteArray()).errorCode());
        restartWith("delegation.token.secret.key", "secret");
        assertEquals(0, authenticate(node.connect(), token.tokenId(), token.hmac().toByteArray()).errorCode());
    }

    @Test
    void tokensOfOtherUsersNeedPermissions() {
        restartWith("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin;User:ANONYMOUS");
        WireClient admin = authenticate("admin");
        assertEquals(0, create(admin, "alice", -1).errorCode());
        WireClient bob = authenticate("bob");
        assertError(ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED, create(bob, "alice", -1).errorCode());
        assertEquals(0, create(bob, "bob", -1).errorCode());
        assertEquals(1, describe(bob).tokens().size());
        allow(admin, CREATE_TOKENS);
        CreateDelegationTokenResponse token = create(bob, "alice", -1);
        assertEquals("alice", token.principalName());
        assertEquals("bob", token.tokenRequesterPrincipalName());
        assertEquals(2, describe(bob).tokens().size());
        allow(admin, DESCRIBE_TOKENS);
        assertEquals(3, describe(bob).tokens().size());
    }

    @Test
    void tokensAreAuthorizedBeforeTheyAreDescribed() {
        restartWith("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin;User:ANONYMOUS");
        WireClient alice = authenticate("alice");
        WireClient bob = authenticate("bob");
        long emptyBytes = RequestAllocations.leastBytes(() -> describe(bob, "alice"));
        int count = 50;
        for (int i = 0; i < count; i++) {
            create(alice);
        }

        long bytesPerToken = (RequestAllocations.leastBytes(() -> describe(bob, "alice")) - emptyBytes) / count;
        assertTrue(bytesPerToken < 1_000, bytesPerToken + " bytes per hidden token");
    }

    @Test
    void oneUserCannotUseUpTheSpaceForTokens() {
        restartWith("seedlog.metadata.max.bytes", "640000");
        WireClient alice = authenticate("alice");
        assertError(ErrorCode.POLICY_VIOLATION, create(alice, null, -1, "x".repeat(30_000)).errorCode());
        CreateDelegationTokenResponse first = create(alice);
        int tokens = 1;
        while (tokens < 100 && create(alice, null, -1).errorCode() == 0) {
            tokens++;
        }
        assertError(ErrorCode.POLICY_VIOLATION, create(alice, null, -1).errorCode());

        assertError(ErrorCode.NONE, create(authenticate("bob")).errorCode());
        assertError(ErrorCode.NONE, renew(alice, first.hmac(), MINUTE_MS).errorCode());
        assertError(ErrorCode.NONE, expire(alice, first.hmac(), -1).errorCode());
        assertError(ErrorCode.NONE, create(alice).errorCode());
    }

    private static void allow(WireClient admin, byte operation) {
        assertEquals(0, admin.call(Api.CREATE_ACLS, 3, CreateAclsRequest.builder().creations(List.of(
                CreateAclsRequest.AclCreation.builder().resourceType(USER).resourceName("User:alice")
                        .resourcePatternType((byte) 3).principal("User:bob").host("*").operation(operation)
                        .permissionType((byte) 3).build()))
                .build(), CreateAclsResponse::read)
                .results().get(0).errorCode());
    }

    /**
     * The controller decides both requests together, when the receive buffer already has the bytes of the second one.
     */
    @Test
    void aRequestThatWaitsForTheControllerKeepsItsBytes() {
        restartWith("controller.quorum.append.linger.ms", "1000");
        WireClient alice = authenticate("alice");
        CreateDelegationTokenResponse token = create(alice);
        byte[] other = token.hmac().toByteArray();
        other[0]++;
        alice.send(Api.RENEW_DELEGATION_TOKEN, 2, renewal(token.hmac(), -1));
        cluster.runFor(Duration.ofMillis(500));
        alice.send(Api.RENEW_DELEGATION_TOKEN, 2, renewal(BufferSlice.of(other), -1));
        assertEquals(0, alice.receive(Api.RENEW_DELEGATION_TOKEN, 2, RenewDelegationTokenResponse::read).errorCode());
        assertError(ErrorCode.DELEGATION_TOKEN_NOT_FOUND,
                alice.receive(Api.RENEW_DELEGATION_TOKEN, 2, RenewDelegationTokenResponse::read).errorCode());
    }

    @Test
    void auditEventsNameTheToken() throws Exception {
        CreateDelegationTokenResponse token = create(authenticate("alice"));
        WireClient worker = node.connect();
        authenticate(worker, token.tokenId(), token.hmac().toByteArray());
        try (CollectedLog log = new CollectedLog("audit")) {
            worker.call(Api.DELETE_TOPICS, 5, DeleteTopicsRequest.builder().topicNames(List.of("t")).build(),
                    DeleteTopicsResponse::read);
            assertTrue(log.lines().get(0).contains("principal=\"User:alice\" tokenId=\"" + token.tokenId() + '"'));
        }
    }
}
