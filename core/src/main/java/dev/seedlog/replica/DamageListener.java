package dev.seedlog.replica;

import dev.seedlog.log.PartitionLog;

/** Receives the events of damaged logs. They may come in any phase of a turn. */
public interface DamageListener {

    /** Ignores all events. */
    DamageListener NONE = new DamageListener() {
    };

    /** A reader has failed on bytes that are not known to be damaged. */
    default void onDamageSuspected(PartitionLog log) {
    }

    /** A damaged range was found or loaded, has changed, or is gone. */
    default void onDamageChanged(Replica replica) {
    }

    /** Acts on the events. The appends of the turn are written, and its fetches are not sent yet. */
    default void endTurn() {
    }
}
