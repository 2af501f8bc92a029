package dev.seedlog.registry;

/** A failed request, with the error code that Confluent's schema registry returns for the same problem. */
final class RegistryException extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int MAX_MESSAGE_LENGTH = 2_000;

    /** The error codes. The first three digits are the HTTP status. */
    enum Code {
        BAD_REQUEST(400),
        FORBIDDEN(403),
        UNKNOWN_PATH(404),
        INCOMPATIBLE_SCHEMA(409),
        TOO_LARGE(413),
        SUBJECT_NOT_FOUND(40401),
        VERSION_NOT_FOUND(40402),
        SCHEMA_NOT_FOUND(40403),
        SUBJECT_SOFT_DELETED(40404),
        SUBJECT_NOT_SOFT_DELETED(40405),
        VERSION_SOFT_DELETED(40406),
        VERSION_NOT_SOFT_DELETED(40407),
        COMPATIBILITY_NOT_CONFIGURED(40408),
        INVALID_SCHEMA(42201),
        INVALID_VERSION(42202),
        INVALID_COMPATIBILITY(42203),
        NOT_PERMITTED(42205),
        REFERENCE_EXISTS(42206),
        INVALID_SUBJECT(42208),
        INTERNAL_ERROR(500);

        final int number;

        Code(int number) {
            this.number = number;
        }

        int httpStatus() {
            return number < 1_000 ? number : number / 100;
        }
    }

    final Code code;

    /** The message is shortened, because parsers quote their entire input. */
    RegistryException(Code code, String message) {
        super(message.length() <= MAX_MESSAGE_LENGTH ? message : message.substring(0, MAX_MESSAGE_LENGTH) + "...");
        this.code = code;
    }
}
