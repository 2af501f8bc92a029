package dev.seedlog.wire.sasl;

/**
 * Thrown when a SASL message is malformed, arrives out of order or fails verification. The exception message contains
 * no secrets.
 */
public final class SaslException extends Exception {

    private static final long serialVersionUID = 1L;

    /** An exception with this reason. */
    public SaslException(String message) {
        super(message);
    }
}
