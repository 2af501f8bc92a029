package dev.seedlog.simworld.disk;

/** A file or directory on a simulated disk. */
public abstract class Inode {

    /** The last operation on it. Earlier ones cannot be undone without it. */
    private long lastOperation;

    long lastOperation() {
        return lastOperation;
    }

    void setLastOperation(long operation) {
        lastOperation = operation;
    }
}
