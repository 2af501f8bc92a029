package dev.seedlog.testkit;

/**
 * The {@code security.protocol} that a {@link SeedlogCluster} requires of its clients. {@link
 * SeedlogCluster#clientConfig} has the matching certificate and password.
 */
public enum Security {

    /** No encryption and no login. */
    PLAINTEXT,

    /** TLS with a generated certificate for {@code localhost}, and no login. */
    SSL,

    /** A login with PLAIN as the super user {@code test}, or with SCRAM as a user that the test has created. */
    SASL_PLAINTEXT,

    /** The login of {@link #SASL_PLAINTEXT} over the TLS of {@link #SSL}. */
    SASL_SSL;

    boolean hasTls() {
        return this == SSL || this == SASL_SSL;
    }

    boolean hasSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
