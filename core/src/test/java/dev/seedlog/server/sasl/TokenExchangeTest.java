package dev.seedlog.server.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.base.config.security.SaslConfig;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.DocumentHandler;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.sasl.SaslException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class TokenExchangeTest {

    private static final String URL = "file:/keys.json";
    private static RsaJsonWebKey key;
    private static RsaJsonWebKey otherKey;

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final Documents documents = new Documents();

    @BeforeAll
    static void makeKeys() throws JoseException {
        key = RsaJwkGenerator.generateJwk(2048);
        key.setKeyId("one");
        otherKey = RsaJwkGenerator.generateJwk(2048);
        otherKey.setKeyId("two");
    }

    private static String keys(JsonWebKey... keys) {
        return new JsonWebKeySet(keys).toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY);
    }

    private TokenVerifier verifier(String... settings) {
        return new TokenVerifier(env(), config(settings).tokens());
    }

    private ShardEnv env() {
        return new ShardEnv(clock, timers, new SeededRandom(1), documents, null, null, Faults.NONE, Probes.NONE);
    }

    private static SaslConfig config(String... settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        for (String[] setting : new String[][] {{"listeners", "PLAINTEXT://:1,CONTROLLER://:2,APPS://:3"},
            {"listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,APPS:SASL_PLAINTEXT"},
            {"sasl.enabled.mechanisms", "OAUTHBEARER"}, {"sasl.oauthbearer.jwks.endpoint.url", URL},
            {"sasl.oauthbearer.allow.unverified.issuer", "true"}}) {
            entries.add(new ConfigEntry(setting[0], setting[1], "test"));
        }
        for (int i = 0; i < settings.length; i += 2) {
            entries.add(new ConfigEntry(settings[i], settings[i + 1], "test"));
        }
        return NodeConfig.of(Config.of(entries)).sasl().listener("APPS");
    }

    private TokenVerifier readyVerifier(String... settings) {
        TokenVerifier verifier = verifier(settings);
        documents.respond(keys(key));
        return verifier;
    }

    private JwtClaims claims() {
        JwtClaims claims = new JwtClaims();
        claims.setSubject("alice");
        claims.setIssuedAt(NumericDate.fromMilliseconds(clock.epochMillis()));
        claims.setExpirationTime(NumericDate.fromMilliseconds(clock.epochMillis() + 60_000));
        return claims;
    }

    private static String sign(JwtClaims claims, RsaJsonWebKey with) {
        return sign(claims, with, "RS256");
    }

    private static String sign(JwtClaims claims, RsaJsonWebKey with, String algorithm) {
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(claims.toJson());
        token.setKeyIdHeaderValue(with.getKeyId());
        token.setAlgorithmHeaderValue(algorithm);
        token.setAlgorithmConstraints(AlgorithmConstraints.NO_CONSTRAINTS);
        token.setKey(algorithm.equals("none") ? null : algorithm.startsWith("HS")
                ? new HmacKey(with.getPublicKey().getEncoded()) : with.getPrivateKey());
        try {
            return token.getCompactSerialization();
        } catch (JoseException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] message(String token) {
        return ("n,,\u0001auth=Bearer " + token + "\u0001\u0001").getBytes(StandardCharsets.UTF_8);
    }

    private static void assertRejected(TokenVerifier verifier, String token) throws SaslException {
        TokenExchange exchange = new TokenExchange(verifier);
        assertEquals("{\"status\":\"invalid_token\"}",
                new String(exchange.respondTo(message(token)), StandardCharsets.UTF_8));
        assertNull(exchange.user());
        assertNotNull(exchange.pendingFailure(), "the failure is audited even if the client disconnects now");
        SaslException rejected = assertThrows(SaslException.class, () -> exchange.respondTo(new byte[] {1}));
        assertTrue(token.isEmpty() || !rejected.getMessage().contains(token), "the token gets into the log");
        assertNull(exchange.user());
    }

    private static String user(TokenVerifier verifier, String token) throws SaslException {
        TokenExchange exchange = new TokenExchange(verifier);
        exchange.respondTo(message(token));
        return exchange.user();
    }

    @Test
    void aPrincipalBuilderGetsOnlyVerifiedTokens() throws SaslException {
        SaslListener listener = new SaslListener(config("principal.builder.class", "org.example.Names",
                "sasl.oauthbearer.scope.claim.name", "scp"), null, env(), new SeededRandom(1));
        assertEquals(Map.of(), listener.config().plugins());
        documents.respond(keys(key));
        JwtClaims claims = claims();
        claims.setStringListClaim("scp", "read", "write");

        TokenExchange forged = (TokenExchange) listener.start(SaslMechanism.OAUTHBEARER, "host", true);
        forged.respondTo(message(sign(claims, otherKey)));
        assertNull(forged.verifiedToken());

        TokenExchange valid = (TokenExchange) listener.start(SaslMechanism.OAUTHBEARER, "host", true);
        valid.respondTo(message(sign(claims, key)));
        assertEquals(sign(claims, key), valid.verifiedToken().value());
        assertEquals(List.of("read", "write"), valid.verifiedToken().scopes());
    }

    @Test
    void aListenerFollowsChangedRules() throws SaslException {
        SaslListener listener = new SaslListener(config(), null, env(), new SeededRandom(1));
        documents.respond(keys(key));
        listener.configure(config("connections.max.reauth.ms", "1000"));
        assertTrue(listener.isReady(SaslMechanism.OAUTHBEARER), "the keys stay if the rules for tokens do");

        listener.configure(config("sasl.oauthbearer.sub.claim.name", "email"));
        documents.respond(keys(key));
        JwtClaims claims = claims();
        claims.setClaim("email", "alice@example.org");
        BuiltInExchange exchange = (BuiltInExchange) listener.start(SaslMechanism.OAUTHBEARER, "broker", false);
        exchange.respondTo(message(sign(claims, key)));
        assertEquals("alice@example.org", exchange.user());

        documents.asked.clear();
        passMillis(3_600_001);
        assertEquals(List.of(URL), documents.asked, "the replaced verifier reads no more keys");
    }

    @Test
    void aSignedTokenNamesTheUserAndLimitsTheSession() throws SaslException {
        TokenExchange exchange = new TokenExchange(readyVerifier());
        assertEquals(0, exchange.respondTo(message(sign(claims(), key))).length);
        assertEquals("alice", exchange.user());
        assertEquals((clock.epochMillis() + 60_000) / 1_000, exchange.expiresAtMillis() / 1_000);
    }

    @Test
    void tokensWithoutAValidSignatureAreRejected() throws SaslException {
        TokenVerifier verifier = readyVerifier();
        assertRejected(verifier, sign(claims(), otherKey));
        assertRejected(verifier, sign(claims(), key, "none"));
        assertRejected(verifier, sign(claims(), key, "HS256"));
        String token = sign(claims(), key);
        assertRejected(verifier, token.substring(0, token.length() - 9) + "AAAAAAAAA");
        assertRejected(verifier, "no token");
        assertRejected(verifier, "");
    }

    @Test
    void anotherAudienceIsRejected() throws SaslException {
        JwtClaims claims = claims();
        claims.setAudience("kafka");
        assertRejected(readyVerifier(), sign(claims, key));
        assertRejected(readyVerifier("sasl.oauthbearer.expected.audience", "other",
                "sasl.oauthbearer.allow.unverified.audience", "true"), sign(claims, key));
        assertEquals("alice",
                user(readyVerifier("sasl.oauthbearer.allow.unverified.audience", "true"), sign(claims, key)));
        assertEquals("alice", user(readyVerifier("sasl.oauthbearer.expected.audience", "other,kafka"),
                sign(claims, key)));
    }

    @Test
    void anotherIssuerIsRejected() throws SaslException {
        JwtClaims claims = claims();
        claims.setIssuer("us");
        assertRejected(readyVerifier("sasl.oauthbearer.expected.issuer", "them"), sign(claims, key));
        assertEquals("alice", user(readyVerifier("sasl.oauthbearer.expected.issuer", "us"), sign(claims, key)));
    }

    @Test
    void aTokenThatExpiredASecondAgoIsRejected() throws SaslException {
        String token = sign(claims(), key);
        clock.advanceMillis(61_000);
        assertRejected(readyVerifier("sasl.oauthbearer.clock.skew.seconds", "0"), token);
        assertEquals("alice", user(readyVerifier("sasl.oauthbearer.clock.skew.seconds", "30"), token));
        clock.advanceMillis(30_000);
        assertRejected(readyVerifier("sasl.oauthbearer.clock.skew.seconds", "30"), token);
        JwtClaims endless = claims();
        endless.unsetClaim("exp");
        assertRejected(readyVerifier(), sign(endless, key));
    }

    @Test
    void aTokenThatWouldKeepTheShardBusyIsRejected() throws SaslException {
        JwtClaims claims = claims();
        claims.setClaim("groups", "g".repeat(8_000));
        assertEquals("alice", user(readyVerifier(), sign(claims, key)));
        claims.setClaim("groups", "g".repeat(16_000));
        assertRejected(readyVerifier(), sign(claims, key));
    }

    @Test
    void theUserCanBeInAnotherClaim() throws SaslException {
        JwtClaims claims = claims();
        claims.setClaim("email", "a@b");
        assertEquals("a@b", user(readyVerifier("sasl.oauthbearer.sub.claim.name", "email"), sign(claims, key)));
        assertRejected(readyVerifier("sasl.oauthbearer.sub.claim.name", "mail"), sign(claims, key));
    }

    @Test
    void keysAreReadAgainFromTimeToTimeAndForATokenWithAnUnknownOne() throws SaslException {
        TokenVerifier verifier = readyVerifier("sasl.oauthbearer.jwks.endpoint.refresh.ms", "50000");
        assertEquals(List.of(URL), documents.asked);
        passMillis(49_999);
        assertEquals(1, documents.asked.size());
        passMillis(1);
        assertEquals(2, documents.asked.size());
        documents.respond("no keys");
        passMillis(20_000);
        documents.respond("{\"keys\":[1]}");
        assertEquals("alice", user(verifier, sign(claims(), key)), "the previous keys remain in use");
        passMillis(20_000);
        documents.respond(keys(key));
        passMillis(10_000);
        int before = documents.asked.size();
        assertRejected(verifier, sign(claims(), otherKey));
        assertRejected(verifier, sign(claims(), otherKey));
        assertEquals(before + 1, documents.asked.size());
        documents.respond(keys(key, otherKey));
        assertEquals("alice", user(verifier, sign(claims(), otherKey)));
    }

    @Test
    void anAddressThatCannotBeReadIsTriedAgain() {
        TokenVerifier verifier = verifier("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", "700",
                "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "1000");
        for (int delay : new int[] {700, 1_000, 1_000}) {
            int before = documents.asked.size();
            documents.handler.onFailure("gone");
            passMillis(delay - 1);
            assertEquals(before, documents.asked.size());
            passMillis(1);
            assertEquals(before + 1, documents.asked.size());
        }
        assertFalse(verifier.isReady());
        documents.respond(keys(key));
        assertTrue(verifier.isReady());
    }

    private void passMillis(long millis) {
        clock.advanceMillis(millis);
        timers.expire();
    }

    /** A network that only reads documents. */
    private static final class Documents implements Network {
        private final List<String> asked = new ArrayList<>();
        private DocumentHandler handler;

        void respond(String content) {
            handler.onDocument(content.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void read(DocumentAddress address, DocumentHandler reader) {
            asked.add(address.url());
            handler = reader;
        }

        @Override
        public Listener listen(HostPort at, Acceptor acceptor) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Connection connect(HostPort to, ConnectionHandler owner) {
            throw new UnsupportedOperationException();
        }
    }
}
