package dev.seedlog.real.disk;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The open files of a node. They are closed after a failure, so that no lock remains in the process. */
public final class OpenFiles {

    /** An open file, a lock, or a spare descriptor. */
    interface Entry {

        /** Closes the file, even if it is in use. */
        void closeNow();
    }

    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();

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
