package dev.seedlog.replica;

/** Receives this broker's leadership changes. Coordinators use these callbacks to load and unload their state. */
public interface LeadershipListener {
    /** Called when the replica has been elected and its log accepts appends. Returns false if it must not lead yet. */
    default boolean prepareToLead(Replica replica) {
        return true;
    }

    /** This broker became the leader of the partition. Its {@link Replica#leader()} is new. */
    void onLeading(Replica replica);

    /** This broker remains the leader in a new leader epoch. */
    default void onNewEpoch(Replica replica) {
        onEnded(replica);
        onLeading(replica);
    }

    /** Called at the end of an event loop iteration if the high watermark may have advanced. May append records. */
    void onHighWatermark(Replica replica);

    /** This broker's leader epoch of the partition has ended. */
    void onEnded(Replica replica);
}
