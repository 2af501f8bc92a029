package dev.seedlog.simworld.disk;

import dev.seedlog.env.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated directory. Tracks the current entries, the durable entries, and the unflushed changes. */
public final class SimDirectory extends Inode {

    private final NavigableMap<String, Inode> entries = new TreeMap<>();
    private final NavigableMap<String, Inode> durable = new TreeMap<>();
    private final List<Change> unflushed = new ArrayList<>();

    /**
     * A change to directory entries, which may span two directories. A power failure either keeps or undoes the entire
     * operation.
     */
    public static final class Operation {
        private final long number;
        private boolean decided;
        private boolean kept;

        public Operation(long number) {
            this.number = number;
        }

        private boolean kept(RandomSource random, long keptUpTo) {
            if (!decided) {
                decided = true;
                kept = keptUpTo >= 0 ? number <= keptUpTo : random.nextInt(2) == 0;
            }
            return kept;
        }
    }

    /** A change to one directory entry. A null inode means that the entry does not exist. */
    private record Change(Operation operation, String name, @Nullable Inode before, @Nullable Inode after) {
    }

    public NavigableMap<String, Inode> entries() {
        return entries;
    }

    /** The inode that certainly has this name after a power failure. */
    @Nullable Inode durableEntry(String name) {
        Inode inode = durable.get(name);
        return inode == entries.get(name) ? inode : null;
    }

    /** The inode that has this name if a power failure undoes all unflushed changes. */
    @Nullable Inode flushedEntry(String name) {
        return durable.get(name);
    }

    /** The inode that certainly has this name or its former one after a power failure. */
    @Nullable Inode durableEntry(String name, String formerName) {
        Inode inode = entries.get(name);
        return inode == durable.get(name) || inode == durable.get(formerName) ? inode : null;
    }

    /** The names that no longer exist, but that a power failure may bring back. */
    List<String> unflushedRemovals() {
        return unflushed.stream().map(Change::name).filter(name -> !entries.containsKey(name)).toList();
    }

    /** Changes the inode of a name. */
    public void change(Operation operation, String name, @Nullable Inode after) {
        Inode before = after == null ? entries.remove(name) : entries.put(name, after);
        unflushed.add(new Change(operation, name, before, after));
    }

    /** Undoes this directory's part of its last operation. */
    public void undo(Operation operation) {
        for (int i = unflushed.size() - 1; i >= 0; i--) {
            Change change = unflushed.get(i);
            if (change.operation == operation) {
                if (change.before == null) {
                    entries.remove(change.name);
                } else {
                    entries.put(change.name, change.before);
                }
                unflushed.remove(i);
            }
        }
    }

    /** The last change that a flush covers if it is requested now. */
    public long lastChange() {
        return unflushed.isEmpty() ? -1 : unflushed.getLast().operation.number;
    }

    /** Completes a flush: the changes up to this one are durable. */
    public void flushed(long upTo) {
        while (!unflushed.isEmpty() && unflushed.get(0).operation.number <= upTo) {
            Change change = unflushed.remove(0);
            change.operation.decided = true;
            change.operation.kept = true;
            apply(change);
        }
    }

    /** Makes all entries durable, for the initial content of a world. */
    void flushNow() {
        flushed(Long.MAX_VALUE);
    }

    /** Adds the numbers of the unflushed changes in this directory and below. */
    void collectUnflushed(List<Long> numbers) {
        unflushed.forEach(change -> numbers.add(change.operation.number));
        for (Inode inode : entries.values()) {
            if (inode instanceof SimDirectory directory) {
                directory.collectUnflushed(numbers);
            }
        }
    }

    /**
     * Applies a power failure to this directory and everything below.
     *
     * @param keptUpTo if not negative, exactly the operations up to this number are kept, as with a journal; otherwise
     *     each is kept or undone at random
     * @param losses counts the undone operations
     */
    void powerCut(RandomSource random, long keptUpTo, DiskLosses losses) {
        for (Change change : unflushed) {
            if (change.operation.kept(random, keptUpTo)) {
                apply(change);
            } else {
                losses.entryUndone();
            }
        }
        unflushed.clear();
        entries.clear();
        entries.putAll(durable);
        for (Inode inode : entries.values()) {
            if (inode instanceof SimDirectory directory) {
                directory.powerCut(random, keptUpTo, losses);
            } else {
                ((SimFile) inode).powerCut(random, losses);
            }
        }
    }

    private void apply(Change change) {
        if (change.after == null) {
            durable.remove(change.name);
        } else {
            durable.put(change.name, change.after);
        }
    }
}
