package dev.seedlog.wire;

/** Thrown when a string exceeds the protocol limit of 32,767 bytes. */
public final class StringTooLongException extends WireEncodingException {

    private static final long serialVersionUID = 1L;

    StringTooLongException(String field, int lengthBytes) {
        super(field, "a string of " + lengthBytes + " bytes is longer than " + WireReader.MAX_STRING_BYTES);
    }
}
