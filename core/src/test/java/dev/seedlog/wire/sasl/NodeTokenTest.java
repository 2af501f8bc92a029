package dev.seedlog.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.base.config.security.TokenEndpoint;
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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The token that a node uses to authenticate to other nodes. */
class NodeTokenTest {

    private static final String JAAS =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final Documents documents = new Documents();
    private final ShardEnv env = new ShardEnv(clock, timers, new SeededRandom(1), documents, null, null, Faults.NONE,
            Probes.NONE);

    private static TokenEndpoint endpoint(String... settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        List<String> all = new ArrayList<>(List.of("listener.security.protocol.map",
                "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT", "sasl.enabled.mechanisms", "OAUTHBEARER",
                "sasl.mechanism.inter.broker.protocol", "OAUTHBEARER",
                "sasl.oauthbearer.jwks.endpoint.url", "file:/keys",
                "sasl.oauthbearer.allow.unverified.issuer", "true"));
        all.addAll(List.of(settings));
        for (int i = 0; i < all.size(); i += 2) {
            entries.add(new ConfigEntry(all.get(i), all.get(i + 1), "test"));
        }
        return NodeConfig.of(Config.of(entries)).sasl().brokerAuthentication().tokens();
    }

    private String token(String name, long lifetimeSeconds) {
        String claims = "{\"sub\":\"" + name + "\",\"exp\":" + (clock.epochMillis() / 1_000 + lifetimeSeconds) + "}";
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return encoder.encodeToString("{\"alg\":\"RS256\"}".getBytes(StandardCharsets.UTF_8)) + "."
                + encoder.encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".AAAA";
    }

    private void passSeconds(long seconds) {
        clock.advanceMillis(seconds * 1_000);
        timers.expire();
    }

    @Test
    void aTokenInAFileIsReadAgainBeforeItExpires() {
        NodeToken token = new NodeToken(env, endpoint("sasl.oauthbearer.token.endpoint.url", "file:/token"));
        assertNull(token.current());
        assertEquals(List.of("file:/token"), documents.asked);
        String first = token("a", 100);
        documents.respond(first + "\n");
        assertEquals(first, token.current());
        passSeconds(79);
        assertEquals(1, documents.asked.size());
        passSeconds(1);
        assertEquals(2, documents.asked.size());
        documents.respond("garbage");
        assertEquals(first, token.current());
        passSeconds(1);
        String second = token("a", 100);
        documents.respond(second);
        assertEquals(second, token.current());
    }

    @Test
    void aTokenIsGrantedForAnIdAndASecret() {
        String url = "https://login/token";
        NodeToken token = new NodeToken(env, endpoint("sasl.oauthbearer.token.endpoint.url", url,
                "sasl.oauthbearer.client.credentials.client.id", "node",
                "sasl.oauthbearer.client.credentials.client.secret", "secret", "sasl.oauthbearer.scope", "a b"));
        // The credentials as in RFC 7617.
        List<String> request = List.of(url + " Basic bm9kZTpzZWNyZXQ= grant_type=client_credentials&scope=a+b");
        assertEquals(request, documents.asked);
        String granted = token("node", 100);
        documents.respond("{\"access_token\":\"" + granted + "\",\"token_type\":\"Bearer\"}");
        assertEquals(granted, token.current());
        documents.asked.clear();
        new NodeToken(env, endpoint("sasl.oauthbearer.token.endpoint.url", url, "sasl.jaas.config",
                JAAS + "clientId=node clientSecret=secret scope=\"a b\";"));
        assertEquals(request, documents.asked);
    }

    @Test
    void aFailedRequestIsRetriedWithGrowingDelays() {
        new NodeToken(env, endpoint("sasl.oauthbearer.token.endpoint.url", "file:/token",
                "sasl.login.retry.backoff.ms", "2000", "sasl.login.retry.backoff.max.ms", "3000"));
        for (int delaySeconds : new int[] {2, 3, 3}) {
            documents.asked.clear();
            documents.respond("garbage");
            passSeconds(delaySeconds - 1);
            assertEquals(List.of(), documents.asked);
            passSeconds(1);
            assertEquals(List.of("file:/token"), documents.asked);
        }
    }

    @Test
    void withoutASourceOfTokensTheNodeDoesNotStart() {
        String message = assertThrows(ConfigException.class, NodeTokenTest::endpoint).getMessage();
        assertTrue(message.contains("sasl.oauthbearer.token.endpoint.url"), message);
        message = assertThrows(ConfigException.class,
                () -> endpoint("sasl.oauthbearer.token.endpoint.url", "https://login/token")).getMessage();
        assertTrue(message.contains("sasl.oauthbearer.client.credentials.client.secret"), message);
    }

    @Test
    void authenticationWaitsForTheFirstToken() throws SaslException {
        SaslClient authentication = new SaslCredentials(env, endpoint("sasl.oauthbearer.token.endpoint.url",
                "file:/token")).start();
        assertFalse(authentication.compute());
        String token = token("a", 100);
        documents.respond(token);
        assertTrue(authentication.compute());
        assertEquals("n,,\u0001auth=Bearer " + token + "\u0001\u0001",
                new String(authentication.next(), StandardCharsets.UTF_8));
        assertThrows(SaslException.class, () -> authentication.receive(new byte[1]));
        authentication.receive(new byte[0]);
        assertNull(authentication.next());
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
            ask(address.url(), reader);
        }

        @Override
        public void post(DocumentAddress address, String authorization, String form, DocumentHandler reader) {
            ask(address + " " + authorization + " " + form, reader);
        }

        private void ask(String request, DocumentHandler reader) {
            asked.add(request);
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
