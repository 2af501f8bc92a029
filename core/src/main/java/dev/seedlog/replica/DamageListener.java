package dev.seedlog.replica;

import dev.seedlog.log.PartitionLog;

/** Receives notifications about corrupt logs. They may arrive in any phase of an event loop iteration. */
public interface DamageListener {

    /** Ignores all events. */
    DamageListener NONE = new DamageListener() {
    };

    /** Called when a read fails on bytes that are not yet known to be corrupt. */
    default void onDamageSuspected(PartitionLog log) {
    }

    /** Called when a corrupt range is found, loaded, changed or removed. */
    default void onDamageChanged(Replica replica) {
    }

    /** Processes the notifications, after this iteration's appends are written and before its fetches are sent. */
    default void endTurn() {
    }
}
