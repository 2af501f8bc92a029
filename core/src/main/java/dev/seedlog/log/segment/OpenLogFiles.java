package dev.seedlog.log.segment;

import java.util.ArrayList;
import java.util.List;

/**
 * Limits the open files of a shard's logs. Above the limit, the CLOCK algorithm closes files that were not used
 * recently.
 *
 * <p>The limit is soft: a file is flushed before it is closed, because the operating system may report a failed
 * write-back only to open descriptors.
 */
final class OpenLogFiles {

    private static final int MAX_LOOKED_AT = 8;

    /** A file that can be closed for a while. */
    abstract static class Entry {
        private int place;

        /**
         * Closes the file if it was not used since the last call and has nothing unflushed.
         *
         * @return whether it did
         */
        abstract boolean closeIfIdle();
    }

    private final int limit;
    private final List<Entry> open = new ArrayList<>();
    private int hand;

    OpenLogFiles(int limit) {
        this.limit = limit;
    }

    int count() {
        return open.size();
    }

    /** Adds an open file; others may be closed. */
    void opened(Entry file) {
        file.place = open.size();
        open.add(file);
        for (int looked = 0; looked < MAX_LOOKED_AT && open.size() > limit; looked++) {
            hand = hand < open.size() ? hand : 0;
            Entry candidate = open.get(hand);
            if (candidate == file || !candidate.closeIfIdle()) {
                hand++;
            }
        }
    }

    /** Removes a closed file; the last one takes its place. */
    void closed(Entry file) {
        Entry last = open.remove(open.size() - 1);
        if (last != file) {
            open.set(file.place, last);
            last.place = file.place;
        }
    }
}
