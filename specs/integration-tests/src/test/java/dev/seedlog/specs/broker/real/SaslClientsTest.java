package dev.seedlog.specs.broker.real;

import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256;
import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own clients authenticate to a complete node with SASL. */
class SaslClientsTest extends RealSingleNodeTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String TOKEN = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final long PATIENCE_SECONDS = 30;

    @Override
    protected Map<String, String> config() {
        return Map.of("listeners", "SASL_PLAINTEXT://localhost:0,PLAINTEXT://localhost:0,CONTROLLER://localhost:0",
                "listener.security.protocol.map",
                "SASL_PLAINTEXT:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                PLAIN + "user_alice=\"secret of alice\" user_bob=\"0123\";");
    }

    private Map<String, Object> client(String mechanism, String module, String name, String password) {
        return new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrapServers(), "security.protocol",
                "SASL_PLAINTEXT", "sasl.mechanism", mechanism, "sasl.jaas.config",
                module + "username=\"" + name + "\" password=\"" + password + "\";"));
    }

    private void createTopic(Map<String, Object> settings, String topic) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertTrue(admin.listTopics().names().get(PATIENCE_SECONDS, TimeUnit.SECONDS).contains(topic));
        }
    }

    @Test
    void aPasswordInPlainText() throws Exception {
        createTopic(client("PLAIN", PLAIN, "alice", "secret of alice"), "a");
        createTopic(client("PLAIN", PLAIN, "bob", "0123"), "b");
    }

    @Test
    void aSaltedPasswordIsSetAndDeletedWhileTheNodeRuns() throws Exception {
        try (Admin admin = Admin.create(client("PLAIN", PLAIN, "alice", "secret of alice"))) {
            alter(admin, new UserScramCredentialUpsertion("carol", new ScramCredentialInfo(SCRAM_SHA_256, 4_096), "c"),
                    new UserScramCredentialUpsertion("carol", new ScramCredentialInfo(SCRAM_SHA_512, 8_192), "d"));
            assertEquals(Set.of(new ScramCredentialInfo(SCRAM_SHA_256, 4_096),
                    new ScramCredentialInfo(SCRAM_SHA_512, 8_192)),
                    Set.copyOf(admin.describeUserScramCredentials()
                            .all().get(PATIENCE_SECONDS, TimeUnit.SECONDS).get("carol").credentialInfos()));
            createTopic(client("SCRAM-SHA-256", SCRAM, "carol", "c"), "a");
            createTopic(client("SCRAM-SHA-512", SCRAM, "carol", "d"), "b");
            String wrong = authenticationError("SCRAM-SHA-256", SCRAM, "carol", "d");
            assertEquals(wrong, authenticationError("SCRAM-SHA-256", SCRAM, "nobody", "d"));
            alter(admin, new UserScramCredentialDeletion("carol", SCRAM_SHA_256));
            assertEquals(wrong, authenticationError("SCRAM-SHA-256", SCRAM, "carol", "c"));
        }
    }

    /** The token and the keys are in files, as an agent on the host may write them. */
    @Test
    void aSignedToken(@TempDir Path folder) throws Exception {
        RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
        key.setKeyId("one");
        Path keys = Files.writeString(folder.resolve("keys"),
                new JsonWebKeySet(key).toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY));
        JwtClaims claims = new JwtClaims();
        claims.setSubject("service");
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(10);
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(claims.toJson());
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setAlgorithmHeaderValue("RS256");
        token.setKey(key.getPrivateKey());
        Path file = Files.writeString(folder.resolve("token"), token.getCompactSerialization());

        node.config("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER")
                .config("sasl.oauthbearer.allow.unverified.issuer", "true")
                .config("sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString())
                .config("listener.name.sasl_plaintext.oauthbearer.sasl.server.callback.handler.class",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler")
                .restart();
        Map<String, Object> client = client("OAUTHBEARER", TOKEN, "", "");
        client.put("sasl.jaas.config", TOKEN + ";");
        client.put("sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");
        client.put("sasl.oauthbearer.token.endpoint.url", file.toUri().toString());
        System.setProperty(ALLOWED_URLS, file.toUri().toString());
        try {
            createTopic(client, "a");
        } finally {
            System.clearProperty(ALLOWED_URLS);
        }
    }

    @Test
    void aDelegationToken() throws Exception {
        node.config("delegation.token.secret.key", "secret of the cluster").restart();
        try (Admin alice = Admin.create(client("PLAIN", PLAIN, "alice", "secret of alice"))) {
            DelegationToken token = alice.createDelegationToken(new CreateDelegationTokenOptions()
                    .renewers(List.of(new KafkaPrincipal("User", "bob")))).delegationToken()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            Map<String, Object> worker = client("SCRAM-SHA-512", SCRAM, token.tokenInfo().tokenId(),
                    token.hmacAsBase64String() + "\" tokenauth=\"true");
            createTopic(worker, "a");
            try (Admin bob = Admin.create(client("PLAIN", PLAIN, "bob", "0123"))) {
                bob.renewDelegationToken(token.hmac()).expiryTimestamp().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
                assertEquals(List.of(token), bob.describeDelegationToken().delegationTokens()
                        .get(PATIENCE_SECONDS, TimeUnit.SECONDS));
            }
            alice.expireDelegationToken(token.hmac()).expiryTimestamp().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertThrows(ExecutionException.class, () -> createTopic(worker, "b"));
        }
    }

    private static void alter(Admin admin, UserScramCredentialAlteration... changes) throws Exception {
        admin.alterUserScramCredentials(List.of(changes)).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void wrongPasswordsAndUnknownUsersGetTheSameError() {
        String wrong = authenticationError("PLAIN", PLAIN, "alice", "secret of bob");
        assertEquals(wrong, authenticationError("PLAIN", PLAIN, "nobody", "secret of bob"));
    }

    private String authenticationError(String mechanism, String module, String name, String password) {
        ExecutionException failure = assertThrows(ExecutionException.class,
                () -> createTopic(client(mechanism, module, name, password), "never"));
        assertEquals(SaslAuthenticationException.class, failure.getCause().getClass());
        return failure.getCause().getMessage();
    }
}
