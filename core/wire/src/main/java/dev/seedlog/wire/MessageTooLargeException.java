package dev.seedlog.wire;

/** A valid message exceeds the memory that its {@link WireWriter} may use. */
public final class MessageTooLargeException extends WireEncodingException {

    private static final long serialVersionUID = 1L;

    MessageTooLargeException(String field, long maxBytes) {
        super(field, "the message needs more than the " + maxBytes + " bytes of memory that it may take");
    }
}
