package dev.seedlog.env;

/** A lock on a directory, held until it is released or the process exits. */
public interface DiskLock {

    void release();
}
