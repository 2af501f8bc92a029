package dev.seedlog.simworld;

/** A file or directory on a simulated disk. */
abstract class Inode {

    /** The last operation on it. Earlier ones cannot be undone without it. */
    private long lastOperation;

    long lastOperation() {
        return lastOperation;
    }

    void setLastOperation(long operation) {
        lastOperation = operation;
    }
}
