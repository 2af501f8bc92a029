package dev.seedlog.wire;

/** Thrown when this node cannot encode a message. The error message names the offending field. */
public class WireEncodingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The field is given as message and path, such as {@code ProduceRequest.topicData[].name}. */
    public WireEncodingException(String field, String what) {
        super(field + ": " + what);
    }
}
