package dev.seedlog.sim.replay;

import java.util.List;

/**
 * Minimizes a failing input by delta debugging (Zeller and Hildebrandt). Proposes removing all parts, then halves,
 * quarters and finally individual parts. The caller tries each proposal and reports the result.
 *
 * @param <T> the type of the parts
 */
public final class DeltaDebugging<T> {

    private List<T> parts;
    private int chunk;
    private int from;

    public DeltaDebugging(List<T> parts) {
        this.parts = parts;
        this.chunk = parts.size();
    }

    /** The parts to remove next; empty at the end. */
    public List<T> proposal() {
        if (from >= parts.size()) {
            from = 0;
            chunk = chunk == 1 ? 0 : (Math.min(chunk, parts.size()) + 1) / 2;
        }
        return parts.subList(from, Math.min(from + chunk, parts.size()));
    }

    /** The input still fails without the proposed parts, and has these left. */
    public void onFailed(List<T> remaining) {
        parts = remaining;
    }

    /** The input needs some of the proposed parts to fail. */
    public void onPassed() {
        from += chunk;
    }
}
