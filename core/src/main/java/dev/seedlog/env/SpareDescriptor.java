package dev.seedlog.env;

/** A file descriptor without a use, which no other code can take. It ends with the node at the latest. */
public interface SpareDescriptor {
    /** Frees the descriptor at once. */
    void release();
}
