package dev.seedlog.wire;

/** Thrown when a received message is malformed. The error message names the field and the position in the frame. */
public final class WireFormatException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The field is given as message and path, such as {@code ProduceRequest.topicData[].name}. */
    public WireFormatException(String field, int position, String what) {
        super(field + " at byte " + position + ": " + what);
    }
}
