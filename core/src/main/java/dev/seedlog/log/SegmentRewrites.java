package dev.seedlog.log;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the background operations that are replacing a log's files. The log tells each operation about the events that
 * may invalidate its work, without depending on the operation's class.
 *
 * <p>Invariant: at most one operation of each kind is running.
 */
public final class SegmentRewrites {

    /** The kinds of operations, in the order in which they are notified. */
    public enum Kind {
        REPAIR, COMPACTION, INDEX_REBUILD
    }

    /** A running operation. Each callback may end the operation. */
    public interface Rewrite {

        /** The log was truncated to these offsets. Its files have not changed yet. */
        default void onTruncated(long startOffset, long endOffset) {
        }

        /** The scrubber has verified a part of the log, and the log has corrupt ranges. */
        default void onCorruptionFound() {
        }

        /** A clean shutdown is about to flush the log. */
        default void onClosing() {
        }

        /** The log is closed. Recovery will delete or complete the operation's unfinished files. */
        void stop();
    }

    private final Map<Kind, Rewrite> running = new EnumMap<>(Kind.class);

    public void begin(Kind kind, Rewrite rewrite) {
        assert !isRunning(kind) : "a second " + kind + " has started";
        running.put(kind, rewrite);
    }

    public void end(Kind kind) {
        running.remove(kind);
    }

    public boolean isRunning(Kind kind) {
        return running.containsKey(kind);
    }

    /** Returns the running operation of this kind, or null. */
    public @Nullable Rewrite get(Kind kind) {
        return running.get(kind);
    }

    /** Sends an event to all running operations. */
    public void forEach(Consumer<Rewrite> event) {
        List.copyOf(running.values()).forEach(event);
    }
}
