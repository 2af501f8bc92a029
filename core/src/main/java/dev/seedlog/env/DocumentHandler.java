package dev.seedlog.env;

/** Receives a document that was read on another thread. One of the methods is called, once, in a later turn. */
public interface DocumentHandler {

    void onDocument(byte[] content);

    /** The document could not be read; the reason contains its address. */
    void onFailure(String reason);
}
