package dev.seedlog.env;

/**
 * A file descriptor that is held in reserve so that no other code can use it up. It is released, at the latest, when
 * the node stops.
 */
public interface SpareDescriptor {
    /** Frees the descriptor immediately. */
    void release();
}
