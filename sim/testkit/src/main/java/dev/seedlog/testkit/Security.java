package dev.seedlog.testkit;

/**
 * The {@code security.protocol} that clients must use to connect to a {@link SeedlogCluster}.
 * {@link SeedlogCluster#clientConfig} provides the matching certificate and password.
 */
public enum Security {

    /** No encryption and no authentication. */
    PLAINTEXT,

    /** TLS with a generated certificate for {@code localhost}, without client authentication. */
    SSL,

    /** SASL authentication, with PLAIN as the super user {@code test} or with SCRAM as a user created by the test. */
    SASL_PLAINTEXT,

    /** SASL authentication as in {@link #SASL_PLAINTEXT}, over TLS as in {@link #SSL}. */
    SASL_SSL;

    boolean hasTls() {
        return this == SSL || this == SASL_SSL;
    }

    boolean hasSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
