package dev.seedlog.real.disk;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Tracks a node's open files so that they can be closed after a failure, leaving no file locks in the process. */
public final class OpenFiles {

    /** An open file, a lock, or a spare descriptor. */
    interface Entry {

        /** Closes the file, even if it is in use. */
        void closeNow();
    }

    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();
    private final @Nullable WindowsFiles windows = Platform.IS_WINDOWS ? new WindowsFiles() : null;

    /** The node's file operations on Windows, or null on other systems. */
    @Nullable WindowsFiles windows() {
        return windows;
    }

    void add(Entry entry) {
        entries.add(entry);
    }

    void remove(Entry entry) {
        entries.remove(entry);
    }

    /** Closes all files after the end of the node. */
    public void closeAll() {
        entries.forEach(Entry::closeNow);
    }
}
