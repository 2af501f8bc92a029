package dev.seedlog.wire.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** The client side of SCRAM authentication. Also verifies that the server knows the credential (RFC 5802). */
final class ScramClient implements SaslClient {

    /** About a millisecond of work. */
    private static final int ITERATIONS_AT_ONCE = 1_000;
    /** A server that asks for more is not a server of ours, and would keep this node busy. */
    private static final int MAX_ITERATIONS = 1_000_000;

    private final ScramHash hash;
    private final SaltedPasswordCache passwords;
    private final String bareFirst;
    private final String nonce;
    private @Nullable String next;
    @LateInit
    private byte[] salt;
    private int iterations;
    private @Nullable String authMessage;
    private byte @Nullable [] saltedPassword;
    private @Nullable SaltedPassword computation;

    ScramClient(ScramHash hash, String username, SaltedPasswordCache passwords, String nonce) {
        this.hash = hash;
        this.passwords = passwords;
        this.nonce = nonce;
        this.bareFirst = "n=" + ScramMessage.escape(username) + ",r=" + nonce;
        this.next = ScramMessage.HEADER + bareFirst;
    }

    @Override
    public void receive(byte[] message) throws SaslException {
        String text = ScramMessage.text(message);
        ScramMessage received = ScramMessage.parse(text);
        if (authMessage == null) {
            receiveSalt(text, received);
        } else if (saltedPassword == null || !MessageDigest.isEqual(received.bytes(0, 'v'),
                hash.serverSignature(hash.serverKey(saltedPassword), authMessage))) {
            throw new SaslException("the server does not know the credential");
        } else {
            next = null;
        }
    }

    private void receiveSalt(String text, ScramMessage received) throws SaslException {
        String both = received.nonce(0);
        if (!both.startsWith(nonce) || both.length() == nonce.length()) {
            throw new SaslException("the server's nonce does not start with the client's nonce");
        }
        salt = received.bytes(1, 's');
        try {
            iterations = Integer.parseInt(received.value(2, 'i'));
        } catch (NumberFormatException e) {
            throw new SaslException("the number of iterations is invalid");
        }
        if (iterations < ScramHash.MIN_ITERATIONS || iterations > MAX_ITERATIONS) {
            throw new SaslException("the server requested " + iterations + " iterations, which is not between "
                    + ScramHash.MIN_ITERATIONS + " and " + MAX_ITERATIONS);
        }
        next = "c=" + ScramMessage.HEADER_BASE64 + ",r=" + both;
        authMessage = bareFirst + "," + text + "," + next;
        saltedPassword = passwords.find(salt, iterations);
        if (saltedPassword == null) {
            computation = passwords.start(hash, salt, iterations);
        } else {
            prove();
        }
    }

    @Override
    public boolean compute() {
        if (computation != null && computation.advance(ITERATIONS_AT_ONCE)) {
            saltedPassword = computation.result();
            computation = null;
            passwords.put(salt, iterations, saltedPassword);
            prove();
        }
        return computation == null;
    }

    private void prove() {
        next += ",p=" + ScramMessage.base64(hash.proof(requireNonNull(saltedPassword), requireNonNull(authMessage)));
    }

    @Override
    public byte @Nullable [] next() {
        return next == null ? null : next.getBytes(StandardCharsets.UTF_8);
    }
}
