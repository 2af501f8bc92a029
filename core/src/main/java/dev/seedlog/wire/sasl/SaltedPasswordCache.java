package dev.seedlog.wire.sasl;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Caches the most recent salted form of a SCRAM password, to avoid recomputing it for every connection. */
final class SaltedPasswordCache {

    private final ScramPassword password;
    private byte @Nullable [] salt;
    private int iterations;
    private byte @Nullable [] salted;

    SaltedPasswordCache(ScramPassword password) {
        this.password = password;
    }

    /** The salted password. */
    byte @Nullable [] find(byte[] wantedSalt, int wantedIterations) {
        return wantedIterations == iterations && Arrays.equals(wantedSalt, salt) ? salted : null;
    }

    SaltedPassword start(ScramHash hash, byte[] wantedSalt, int wantedIterations) {
        return password.startSalting(hash, wantedSalt, wantedIterations);
    }

    void put(byte[] newSalt, int newIterations, byte[] newSalted) {
        salt = newSalt;
        iterations = newIterations;
        salted = newSalted;
    }
}
