package dev.seedlog.wire;

/** Thrown when an otherwise valid message exceeds the memory limit of its {@link WireWriter}. */
public final class MessageTooLargeException extends WireEncodingException {

    private static final long serialVersionUID = 1L;

    MessageTooLargeException(String field, long maxBytes) {
        super(field, "the message needs more than the " + maxBytes + " bytes of memory that it may take");
    }
}
