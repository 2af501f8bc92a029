package dev.seedlog.specs.cluster.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.seedlog.real.TestCertificates;
import dev.seedlog.real.tls.CertificateAuthority;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that authenticate to each other over TLS with tokens of an identity provider. */
@Tag("slow")
class TokenClusterTest {

    private static final int PATIENCE_SECONDS = 60;
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String BASIC_NODE_SECRET = "Basic bm9kZTpzZWNyZXQ=";

    @TempDir
    private Path folder;

    @Test
    void recordsAreReplicatedBetweenNodesWithTokens() throws Exception {
        RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
        key.setKeyId("one");
        Path keys = Files.writeString(folder.resolve("keys"),
                new JsonWebKeySet(key).toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY));
        TestCertificates certificates = TestCertificates.get();
        HttpsServer provider = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.setHttpsConfigurator(new HttpsConfigurator(serverContext(certificates.node())));
        provider.createContext("/token", exchange -> grant(exchange, key));
        provider.start();
        String url = "https://localhost:" + provider.getAddress().getPort() + "/token";
        System.setProperty(ALLOWED_URLS, url);
        Map<String, String> authentication = Map.of("sasl.oauthbearer.token.endpoint.url", url, "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId=node"
                        + " clientSecret=secret ssl.truststore.type=PEM ssl.truststore.location=\""
                        + Files.writeString(folder.resolve("authority.pem"), certificates.authority()) + "\";");
        Map<String, String> settings = new HashMap<>(certificates.settings(certificates.node()));
        settings.putAll(authentication);
        settings.putAll(Map.of("listener.security.protocol.map", "PLAINTEXT:SASL_SSL,CONTROLLER:SASL_SSL",
                "sasl.enabled.mechanisms", "OAUTHBEARER", "sasl.mechanism.inter.broker.protocol", "OAUTHBEARER",
                "sasl.mechanism.controller.protocol", "OAUTHBEARER", "sasl.oauthbearer.jwks.endpoint.url",
                keys.toUri().toString(), "min.insync.replicas", "3",
                "sasl.oauthbearer.allow.unverified.issuer", "true"));
        try (RealCluster cluster = ClusterDriver.real().brokers(3).configs(settings).start()) {
            Map<String, Object> client = new HashMap<>(certificates.settings(certificates.client()));
            client.putAll(authentication);
            client.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "security.protocol", "SASL_SSL",
                    "sasl.mechanism", "OAUTHBEARER", "acks", "all", "sasl.login.callback.handler.class",
                    "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler"));
            useFrom(client);
        } finally {
            System.clearProperty(ALLOWED_URLS);
            provider.stop(0);
        }
    }

    private static SSLContext serverContext(CertificateAuthority.Issued own) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("key", own.key(), new char[0], own.chain().toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private static void useFrom(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic("t", 3, (short) 3))).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(client, new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int partition = 0; partition < 3; partition++) {
                assertEquals(0, producer.send(new ProducerRecord<>("t", partition, null, new byte[100]))
                        .get(PATIENCE_SECONDS, TimeUnit.SECONDS).offset());
            }
        }
    }

    /** Grants a token for the id and the secret of the nodes. */
    private static void grant(HttpExchange exchange, RsaJsonWebKey key) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        boolean known = exchange.getRequestMethod().equals("POST") && form.equals("grant_type=client_credentials")
                && BASIC_NODE_SECRET.equals(exchange.getRequestHeaders().getFirst("Authorization"));
        byte[] response = (known ? "{\"access_token\":\"" + token(key) + "\"}" : "{}")
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(known ? 200 : 401, response.length);
        exchange.getResponseBody().write(response);
        exchange.close();
    }

    private static String token(RsaJsonWebKey key) {
        JwtClaims claims = new JwtClaims();
        claims.setSubject("node");
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(10);
        JsonWebSignature token = new JsonWebSignature();
        token.setPayload(claims.toJson());
        token.setKeyIdHeaderValue(key.getKeyId());
        token.setAlgorithmHeaderValue("RS256");
        token.setKey(key.getPrivateKey());
        try {
            return token.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }
}
