package dev.seedlog.wire;

/** Thrown when a non-ignorable field is set but does not exist in the message version being written. */
public final class UnsupportedFieldException extends WireEncodingException {

    private static final long serialVersionUID = 1L;

    /** The field is given as message and path, such as {@code ProduceRequest.topicData[].topicId}. */
    public UnsupportedFieldException(String field, short version) {
        super(field, "is set, but version " + version + " does not support it");
    }
}
