package dev.seedlog.log.file;

/**
 * Thrown when a file is intact, but was written in a format that this release does not read. Unlike a corrupt file,
 * such a file must not be ignored or replaced, so the node does not start.
 */
public final class UnsupportedFormatException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    UnsupportedFormatException(String message) {
        super(message);
    }
}
