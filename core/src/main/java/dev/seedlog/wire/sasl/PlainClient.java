package dev.seedlog.wire.sasl;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The client side of SASL/PLAIN authentication. */
final class PlainClient implements SaslClient {

    private byte @Nullable [] next;

    PlainClient(String username, String password) {
        next = ("\u0000" + username + "\u0000" + password).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void receive(byte[] message) {
        next = null;
    }

    @Override
    public boolean compute() {
        return true;
    }

    @Override
    public byte @Nullable [] next() {
        return next;
    }
}
