package dev.seedlog.server.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.sasl.SaslListeners;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Clients that guess passwords or send arbitrary frames to a listener with SASL. */
class HostileAuthenticationTest {

    private static final int CONNECTIONS = Integer.getInteger("seedlog.test.mutations", 20_000);
    private static final int DELAY_MS = 100;
    private static final int SESSION_MS = 5_000;
    private static final ConnectionLimits LIMITS = new ConnectionLimits(100_000, 2_000, 2_000, -1);

    private final RandomSource random = new SeededRandom(7);
    private final ConnectionFixture fixture = new ConnectionFixture(LIMITS, env -> {
        MetadataImage image = ImageSnapshot.image(List.of(ScramCredentialText.parse(
                "SCRAM-SHA-256=[name=alice,password=secret]", random)), SupportedFeatures.CURRENT);
        return SaslListeners.of(config(), env, () -> image);
    });

    private static NodeConfig config() {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        Map.of("listeners", "PLAINTEXT://:1,NODES://:2,CONTROLLER://:3", "inter.broker.listener.name", "NODES",
                "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,NODES:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256", "connections.max.reauth.ms", SESSION_MS + "",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=secret;")
                .forEach((name, value) -> entries.add(new ConfigEntry(name, value, "test")));
        return NodeConfig.of(Config.of(entries));
    }

    private static byte[] choose(int version, String mechanism) {
        return ConnectionFixture.frame(Api.SASL_HANDSHAKE, version, 1,
                SaslHandshakeRequest.builder().mechanism(mechanism).build());
    }

    private static byte[] say(String message) {
        return ConnectionFixture.frame(Api.SASL_AUTHENTICATE, 1, 2, SaslAuthenticateRequest.builder()
                .authBytes(BufferSlice.of(message.getBytes(StandardCharsets.UTF_8))).build());
    }

    private static byte[] bare(String message) {
        byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).array();
    }

    @Test
    void concurrentFailedAuthenticationsAreDelayedEqually() {
        List<ConnectionFixture.Client> guessing = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            ConnectionFixture.Client client = fixture.connect("10.0.0." + i % 200);
            client.send(choose(1, "PLAIN"), say("\u0000" + (i % 2 == 0 ? "alice" : "user-" + i) + "\u0000guess-" + i));
            guessing.add(client);
            fixture.clock.tick();
        }
        fixture.passMillis(DELAY_MS - 1);
        guessing.forEach(client -> assertEquals(List.of(1), client.responded()));
        fixture.passMillis(1);
        byte[] response = guessing.get(0).connection.respond(1);
        for (ConnectionFixture.Client client : guessing) {
            assertTrue(Arrays.equals(response, client.connection.respond(1)));
            assertTrue(client.connection.closedAfterSends);
        }
        assertEquals(0, fixture.host.connectionCount());
    }

    @Test
    void randomAuthenticationSequencesNeverSucceed() {
        List<byte[]> frames = List.of(choose(0, "PLAIN"), choose(1, "PLAIN"), choose(1, "SCRAM-SHA-256"),
                choose(0, "SCRAM-SHA-256"), choose(1, "GSSAPI"), say("n,,n=alice,r=x"), say("c=biws,r=x,p=AAAA"),
                say("\u0000alice\u0000secreT"), say(""), say("n,,n=" + "a".repeat(50_000) + ",r=x"),
                bare("n,,n=alice,r=x"), bare("\u0000alice\u0000secreT"), bare("\u0001"), ConnectionFixture.ask(3),
                ConnectionFixture.frame(Api.LIST_GROUPS, 1, 4, ListGroupsRequest.builder().build()));
        fixture.onApiVersions = (context, request) -> context.respond(ConnectionFixture.response());
        for (int i = 0; i < CONNECTIONS; i++) {
            ConnectionFixture.Client client = fixture.connect("10.0.0.1");
            for (int j = 1 + random.nextInt(5); j > 0 && client.connection.closedWhy == null; j--) {
                client.send(mutated(frames.get(random.nextInt(frames.size()))));
            }
            fixture.passMillis(DELAY_MS);
            if (client.connection.closedWhy == null) {
                client.handler.onClosed(dev.seedlog.env.CloseReason.PEER_CLOSED);
            }
            assertEquals(0, fixture.asked.size(), "no request was served");
            assertEquals(0, fixture.host.connectionCount());
        }
        // The shared deadline check stays armed for up to a second after the last connection.
        fixture.passMillis(1_000);
        fixture.host.flushAudit();
        assertNull(fixture.timers.nextDeadlineNanos() == Long.MAX_VALUE ? null : "a timer is left");
    }

    @Test
    void aRequestAtTheEndOfItsSessionIsRejected() {
        ConnectionFixture.Client client = fixture.connect("10.0.0.1");
        client.send(choose(1, "PLAIN"), say("\u0000alice\u0000secret"));
        fixture.passMillis(SESSION_MS - 1);
        client.send(ConnectionFixture.frame(Api.LIST_GROUPS, 1, 3, ListGroupsRequest.builder().build()));
        assertEquals(1, fixture.asked.size());
        fixture.passMillis(1);
        client.send(ConnectionFixture.frame(Api.LIST_GROUPS, 1, 4, ListGroupsRequest.builder().build()));
        assertEquals(1, fixture.asked.size());
    }

    /** Changes bytes of some frames, but not their size. */
    private byte[] mutated(byte[] frame) {
        byte[] changed = frame.clone();
        for (int i = random.nextInt(4) - 1; i > 0; i--) {
            changed[Integer.BYTES + random.nextInt(changed.length - Integer.BYTES)] = (byte) random.nextLong();
        }
        return changed;
    }
}
