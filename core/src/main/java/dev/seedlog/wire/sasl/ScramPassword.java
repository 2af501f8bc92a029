package dev.seedlog.wire.sasl;

/** The password of a SCRAM user. Servers never see the password, only keys derived from its salted form. */
@FunctionalInterface
public interface ScramPassword {

    /** A password that is salted as RFC 5802 requires. */
    static ScramPassword of(String text) {
        return (hash, salt, iterations) -> new SaltedPassword(hash, text, salt, iterations);
    }

    /** Starts to compute the salted form for a credential. */
    SaltedPassword startSalting(ScramHash hash, byte[] salt, int iterations);
}
