package dev.seedlog.wire.sasl;

import dev.seedlog.base.Nanos;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The client side of SASL/OAUTHBEARER authentication (RFC 7628). */
final class TokenClient implements SaslClient {

    private static final long PAUSE_NANOS = Nanos.ofMillis(20);

    private final NodeToken token;
    private boolean accepted;

    TokenClient(NodeToken token) {
        this.token = token;
    }

    @Override
    public void receive(byte[] message) throws SaslException {
        if (message.length > 0) {
            throw new SaslException("the server rejected this node's token");
        }
        accepted = true;
    }

    /** Waits for the first token. */
    @Override
    public boolean compute() {
        return accepted || token.current() != null;
    }

    @Override
    public long pauseNanos() {
        return PAUSE_NANOS;
    }

    @Override
    public byte @Nullable [] next() {
        return accepted ? null
                : ("n,,\u0001auth=Bearer " + token.current() + "\u0001\u0001").getBytes(StandardCharsets.UTF_8);
    }
}
