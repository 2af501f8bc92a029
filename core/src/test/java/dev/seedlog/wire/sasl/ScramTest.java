package dev.seedlog.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client's side of SCRAM, with the example of RFC 7677. */
class ScramTest {

    private static final String NONCE = "rOprNGfwEbeRWgbNEkqO";
    private static final String BOTH_NONCES = NONCE + "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String SALT = "r=" + BOTH_NONCES + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";

    private final SaltedPasswordCache passwords = new SaltedPasswordCache(ScramPassword.of("pencil"));

    private ScramClient client() {
        return new ScramClient(ScramHash.SHA_256, "user", passwords, NONCE);
    }

    private static String next(SaslClient client) {
        int steps = 0;
        while (!client.compute()) {
            steps++;
        }
        assertEquals(0, steps / 5, "a few short steps");
        return new String(client.next(), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void matchesTheExampleOfTheRfc() throws SaslException {
        for (int i = 0; i < 2; i++) {
            SaslClient client = client();
            assertEquals("n,,n=user,r=" + NONCE, next(client));
            client.receive(bytes(SALT));
            assertEquals("c=biws,r=" + BOTH_NONCES + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=", next(client));
            client.receive(bytes("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="));
            assertNull(client.next());
        }
    }

    @Test
    void aServerThatDoesNotKnowTheCredentialIsRejected() throws SaslException {
        SaslClient client = client();
        client.receive(bytes(SALT));
        next(client);
        assertThrows(SaslException.class, () -> client.receive(bytes("v=AAAA")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "r=other,s=W22Z,i=4096", "r=" + NONCE + ",s=W22Z,i=4096", "r=" + BOTH_NONCES,
        "r=" + BOTH_NONCES + ",s=W22Z,i=1", "r=" + BOTH_NONCES + ",s=W22Z,i=2000000000",
        "r=" + BOTH_NONCES + ",s=W22Z,i=x", "r=" + BOTH_NONCES + ",s=?,i=4096", "e=other-error"})
    void anInvalidSaltIsRejected(String message) {
        assertThrows(SaslException.class, () -> client().receive(bytes(message)));
    }

    @Test
    void namesAreEscaped() throws SaslException {
        for (String name : List.of("a", "a,b=c", "=2C", "=3D,=", ",,==", "\u00e4\u6f22")) {
            assertEquals(name, ScramMessage.unescape(ScramMessage.escape(name)));
        }
        for (String written : List.of("=", "a=2", "=2c", "==2C3D")) {
            assertThrows(SaslException.class, () -> ScramMessage.unescape(written));
        }
    }
}
