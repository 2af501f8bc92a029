package dev.seedlog.env;

/**
 * Receives a small document, such as an OAuth token, that another thread has read from a file or URL. Exactly one
 * method is called, once, in a later event loop iteration.
 */
public interface DocumentHandler {

    void onDocument(byte[] content);

    /** The document could not be read; the reason contains its address. */
    void onFailure(String reason);
}
