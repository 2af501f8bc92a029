package dev.seedlog.specs.broker.security;

import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.AUDIENCE;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.ISSUER;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.KEY_ID;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.NEVER_SECONDS;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.claims;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.listenerSettings;
import static dev.seedlog.simworld.plugin.SimulatedIdentityProvider.sign;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.logging.CollectedLog;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.plugin.SimulatedPlugins;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Sends marked secrets through every mechanism, and searches the output of all loggers at the TRACE level. */
class AuthenticationLogTest extends SingleNodeTest {

    private static final String SECRET = "MARKED";
    private static final String FORGERY = "\nforged";
    private static final String JAAS = "listener.name.clients.plain.sasl.jaas.config";
    private static final String MODULE = SaslMechanism.PLAIN.loginModule() + " required ";
    private static final List<String> TOKENS = List.of(token(KEY_ID, ISSUER, NEVER_SECONDS), token(KEY_ID, ISSUER, 1),
            token(FORGERY, ISSUER, NEVER_SECONDS), token(KEY_ID, "\\nforged", NEVER_SECONDS));

    private static String token(String keyId, String issuer, long expirationSeconds) {
        return sign(keyId, claims("alice", issuer, AUDIENCE, expirationSeconds));
    }

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder).config(JAAS, MODULE + "user_alice=" + SECRET + ";")
                .config("listener.name.clients.gssapi.sasl.jaas.config",
                        SaslMechanism.GSSAPI.loginModule() + " required;")
                .config("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI")
                .config("delegation.token.secret.key", SECRET);
        listenerSettings("clients").forEach(builder::config);
    }

    @ParameterizedTest
    @EnumSource(SaslMechanism.class)
    void noMechanismLogsACredential(SaslMechanism mechanism) {
        List<String> messages = new ArrayList<>(List.of(SECRET + FORGERY, "\0alice\0" + SECRET,
                "\0alice\0" + SECRET + FORGERY, "\0" + SECRET + "\0alice", "n,,n=" + SECRET + ",r=nonce",
                "n,,n=" + SECRET + ",r=nonce,tokenauth=true", "n,,\1auth=Bearer " + SECRET + "\1\1"));
        TOKENS.forEach(token -> messages.add("n,,\1auth=Bearer " + token + "\1\1"));
        String log = logOf(() -> {
            messages.forEach(message -> attempt(mechanism, message));
            restartWith("principal.builder.class", SimulatedPlugins.CLASS_NAME);
            messages.forEach(message -> attempt(mechanism, message));
        });
        assertTrue(log.contains("AUTHENTICATION"), "the failures are logged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"user_bob=%s;", "user_bob=\"%s;", "user_bob %s;", "user_bob=a %s;", "user_bob=a; %s"})
    void aPasswordChangeIsLoggedWithoutThePassword(String options) {
        short version = 1;
        logOf(() -> {
            cluster.call(new HostPort(node.host(), 9094), Api.INCREMENTAL_ALTER_CONFIGS, version,
                    ConfigCalls.alterBroker(1, Map.of(JAAS, MODULE + options.formatted(SECRET))).request(version),
                    IncrementalAlterConfigsResponse::read);
            cluster.runFor(Duration.ofSeconds(1));
        });
    }

    /** Returns the log, after checking that it has no secret and no forged line. */
    private static String logOf(Runnable steps) {
        String log = CollectedLog.printed("root", Level.TRACE, steps);
        assertEquals(List.of(), log.lines().filter(line -> line.contains(SECRET) || line.startsWith("forged")
                || TOKENS.stream().anyMatch(token -> line.contains(token.substring(token.lastIndexOf('.') + 1))))
                .toList());
        return log;
    }

    /** Sends a message without a request header, as old clients do, and then in a request. */
    private void attempt(SaslMechanism mechanism, String first) {
        for (int version = 0; version <= 1; version++) {
            try (WireClient peer = node.connect().clientId(FORGERY)) {
                peer.send(Api.SASL_HANDSHAKE, version,
                        SaslHandshakeRequest.builder().mechanism(mechanism.mechanismName()).build());
                for (String message : List.of(first, "c=biws,r=nonce,p=" + SECRET)) {
                    byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
                    if (version == 0) {
                        peer.sendRaw(ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).array());
                    } else {
                        peer.send(Api.SASL_AUTHENTICATE, 2,
                                SaslAuthenticateRequest.builder().authBytes(BufferSlice.of(bytes)).build());
                    }
                }
                cluster.runFor(Duration.ofSeconds(1));
            }
        }
    }
}
