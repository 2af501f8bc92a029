package dev.seedlog.wire.sasl;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.crypto.Mac;

/**
 * Computes a salted password with PBKDF2, which is slow by design. The computation is incremental, so that it does not
 * block the event loop.
 */
public final class SaltedPassword {

    private final Mac mac;
    private byte[] last;
    private byte[] result;
    private int left;

    /**
     * Starts the computation.
     *
     * @param iterations at least 1
     */
    public SaltedPassword(ScramHash hash, String password, byte[] salt, int iterations) {
        mac = hash.mac(password.getBytes(StandardCharsets.UTF_8));
        last = mac.doFinal(ByteBuffer.allocate(salt.length + Integer.BYTES).put(salt).putInt(1).array());
        result = last;
        left = iterations - 1;
    }

    /** Computes the salted password in a single call. */
    public static byte[] compute(ScramHash hash, String password, byte[] salt, int iterations) {
        SaltedPassword computation = new SaltedPassword(hash, password, salt, iterations);
        computation.advance(iterations);
        return computation.result();
    }

    /**
     * Computes some iterations.
     *
     * @return true if the result is complete
     */
    public boolean advance(int iterations) {
        for (int i = Math.min(iterations, left); i > 0; i--) {
            last = mac.doFinal(last);
            result = ScramHash.xor(result, last);
            left--;
        }
        return left == 0;
    }

    /** The salted password, once it is complete. */
    public byte[] result() {
        if (left > 0) {
            throw new IllegalStateException(left + " iterations are left");
        }
        return result;
    }
}
