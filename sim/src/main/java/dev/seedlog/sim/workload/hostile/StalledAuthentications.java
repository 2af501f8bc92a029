package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import java.nio.charset.StandardCharsets;

/** Starts SCRAM authentication exchanges with a long nonce, which the broker must retain, and never completes them. */
final class StalledAuthentications implements HostileAction {

    private static final int MAX_CONNECTIONS = 12;
    private static final int MAX_NONCE_BYTES = 20_000;

    @Override
    public void start(HostileClient client) {
        for (int left = client.random().nextInt(MAX_CONNECTIONS); left >= 0; left--) {
            String first = "n,,n=unknown,r=" + "x".repeat(1 + client.random().nextInt(MAX_NONCE_BYTES));
            HostileConnection connection = client.connectWithoutAuthentication();
            connection.send(Api.SASL_HANDSHAKE, (short) 1,
                    SaslHandshakeRequest.builder().mechanism(SaslMechanism.SCRAM_SHA_256.mechanismName()).build(),
                    response -> {});
            connection.send(Api.SASL_AUTHENTICATE, client.version(Api.SASL_AUTHENTICATE, 0), SaslAuthenticateRequest
                    .builder().authBytes(BufferSlice.of(first.getBytes(StandardCharsets.UTF_8))).build(),
                    response -> {});
        }
    }
}
