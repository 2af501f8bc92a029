package dev.seedlog.wire;

/** A message of this node cannot be encoded. The error message contains the field. */
public class WireEncodingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The field is given as message and path, such as {@code ProduceRequest.topicData[].name}. */
    public WireEncodingException(String field, String what) {
        super(field + ": " + what);
    }
}
