package dev.seedlog.base.config;

/** The security protocols of listeners, with the ids that metadata records use for them. */
public enum SecurityProtocol {
    /** No encryption and no authentication. */
    PLAINTEXT(0),
    /** TLS. */
    SSL(1),
    /** SASL without encryption. */
    SASL_PLAINTEXT(2),
    /** SASL over TLS. */
    SASL_SSL(3);

    private final short id;

    SecurityProtocol(int id) {
        this.id = (short) id;
    }

    /** Whether clients authenticate with SASL. */
    public boolean hasSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }

    /** The number in broker registrations. */
    public short id() {
        return id;
    }

    /** Whether the connection is protected by TLS. */
    public boolean hasTls() {
        return this == SSL || this == SASL_SSL;
    }
}
