package dev.seedlog.wire;

/** A field is set that does not exist in the requested version and is not ignorable. */
public final class UnsupportedFieldException extends WireEncodingException {

    private static final long serialVersionUID = 1L;

    /** The field is given as message and path, such as {@code ProduceRequest.topicData[].topicId}. */
    public UnsupportedFieldException(String field, short version) {
        super(field, "is set, but version " + version + " does not have it");
    }
}
