package dev.seedlog.base.json;

/** Thrown when a string is not valid JSON or does not have the expected structure. The message gives the reason. */
public final class JsonException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Describes the error. */
    public JsonException(String message) {
        super(message);
    }
}
