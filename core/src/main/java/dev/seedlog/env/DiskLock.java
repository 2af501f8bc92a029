package dev.seedlog.env;

/** A lock on a directory. It ends with its release or with the process. */
public interface DiskLock {

    void release();
}
