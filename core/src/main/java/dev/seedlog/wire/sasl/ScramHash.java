package dev.seedlog.wire.sasl;

import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The hash function of a SCRAM mechanism, and the keys that are derived with it (RFC 5802, section 3). */
public enum ScramHash {

    /** SCRAM-SHA-256. */
    SHA_256(1, "SHA-256", "HmacSHA256"),
    /** SCRAM-SHA-512. */
    SHA_512(2, "SHA-512", "HmacSHA512");

    /** The fewest iterations of a credential, as in Kafka. */
    public static final int MIN_ITERATIONS = 4_096;
    /** The most iterations of a credential, as in Kafka. */
    public static final int MAX_ITERATIONS = 16_384;

    private final byte id;
    private final String digest;
    private final String hmac;

    ScramHash(int id, String digest, String hmac) {
        this.id = (byte) id;
        this.digest = digest;
        this.hmac = hmac;
    }

    /** The hash with this number. */
    public static @Nullable ScramHash forId(byte id) {
        for (ScramHash hash : values()) {
            if (hash.id == id) {
                return hash;
            }
        }
        return null;
    }

    /** The number of the mechanism in requests and metadata records. */
    public byte id() {
        return id;
    }

    /** The name of the mechanism. */
    @Override
    public String toString() {
        return "SCRAM-" + digest;
    }

    /** The HMAC with this key. An empty key is allowed. */
    Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(hmac);
            // The JDK rejects an empty key. HMAC pads keys with zeros, so this one is equal.
            mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, hmac));
            return mac;
        } catch (NoSuchAlgorithmException | InvalidKeyException e) {
            throw new IllegalStateException(hmac + " is not available", e);
        }
    }

    byte[] hmac(byte[] key, String text) {
        return mac(key).doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The key of the client, which proves that it knows the password. */
    byte[] clientKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Client Key");
    }

    /** The key of the server, which proves that it knows the credential. */
    public byte[] serverKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Server Key");
    }

    /** The hash of the client key, with which the server verifies a proof. */
    public byte[] storedKey(byte[] saltedPassword) {
        return hash(clientKey(saltedPassword));
    }

    byte[] hash(byte[] bytes) {
        try {
            return MessageDigest.getInstance(digest).digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(digest + " is not available", e);
        }
    }

    /** Whether a proof was made with the client key whose hash is the stored key. */
    public boolean isProof(byte[] proof, byte[] storedKey, String authMessage) {
        byte[] signature = hmac(storedKey, authMessage);
        return proof.length == signature.length && MessageDigest.isEqual(storedKey, hash(xor(proof, signature)));
    }

    /** The server's signature, by which the client knows that the server has its credential. */
    public byte[] serverSignature(byte[] serverKey, String authMessage) {
        return hmac(serverKey, authMessage);
    }

    /** The client's proof. */
    byte[] proof(byte[] saltedPassword, String authMessage) {
        byte[] key = clientKey(saltedPassword);
        return xor(key, hmac(hash(key), authMessage));
    }

    static byte[] xor(byte[] one, byte[] other) {
        byte[] result = new byte[one.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (one[i] ^ other[i]);
        }
        return result;
    }
}
