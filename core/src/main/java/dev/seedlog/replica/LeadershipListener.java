package dev.seedlog.replica;

/** Callbacks for the partitions that this broker leads. Coordinators load and unload their state with them. */
public interface LeadershipListener {
    /** The replica is elected, and its log is appendable. Returns false if it must not lead yet. */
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

    /** The high watermark may have advanced. Called at the end of a turn; the callback may append. */
    void onHighWatermark(Replica replica);

    /** This broker's leader epoch of the partition has ended. */
    void onEnded(Replica replica);
}
