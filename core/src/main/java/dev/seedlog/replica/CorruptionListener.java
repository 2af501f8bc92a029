package dev.seedlog.replica;

import dev.seedlog.log.PartitionLog;

/** Receives notifications about corrupt logs. They may arrive in any phase of an event loop iteration. */
public interface CorruptionListener {

    /** Ignores all events. */
    CorruptionListener NONE = new CorruptionListener() {
    };

    /** Called when a read fails on bytes that are not yet known to be corrupt. */
    default void onCorruptionSuspected(PartitionLog log) {
    }

    /** Called when a corrupt range is found, loaded, changed or removed. */
    default void onCorruptionChanged(Replica replica) {
    }

    /** Processes the notifications, after this iteration's appends are written and before its fetches are sent. */
    default void endTurn() {
    }
}
