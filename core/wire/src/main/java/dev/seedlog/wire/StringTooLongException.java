package dev.seedlog.wire;

/** A string has more than the 32,767 bytes that the protocol allows. */
public final class StringTooLongException extends WireEncodingException {

    private static final long serialVersionUID = 1L;

    StringTooLongException(String field, int lengthBytes) {
        super(field, "a string of " + lengthBytes + " bytes is longer than " + WireReader.MAX_STRING_BYTES);
    }
}
