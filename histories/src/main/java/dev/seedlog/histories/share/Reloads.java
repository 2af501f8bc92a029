package dev.seedlog.histories.share;

import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the periods in which a share partition's state may have been reloaded. Acquisitions are not persisted, so a
 * reload loses the acquisition locks and the latest delivery count increments. Until a reload ends, a deposed leader or
 * coordinator may also respond from its stale state.
 */
final class Reloads {

    private final List<Window> windows = new ArrayList<>();

    private record Window(long from, long to) {
    }

    /** Adds a time between two entries. Times that overlap become one. */
    void add(long from, long to) {
        Window merged = new Window(from, to);
        for (Window known : List.copyOf(windows)) {
            if (known.from <= to && known.to >= from) {
                windows.remove(known);
                merged = new Window(Math.min(merged.from, known.from), Math.max(merged.to, known.to));
            }
        }
        windows.add(merged);
    }

    /** Whether two operations may have met different states. */
    boolean maySeparate(Call one, Call other) {
        long from = Math.min(one.from(), other.from());
        long to = Math.max(one.to(), other.to());
        return windows.stream().anyMatch(window -> window.from < to && window.to > from);
    }

    /** Whether the state may have been reloaded after an entry. */
    boolean mayFollow(long index) {
        return windows.stream().anyMatch(window -> window.to > index);
    }

    /** Whether an operation may have met an older state than an earlier one did. One broker never goes back. */
    boolean mayBeStale(Call later, Call earlier) {
        return (later.broker() < 0 || later.broker() != earlier.broker())
                && windows.stream().anyMatch(window -> window.from < earlier.to() && window.to > later.from());
    }
}
