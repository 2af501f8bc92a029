package dev.seedlog.controller.call;

import java.util.List;

/** Lets the active controller inspect and remove the voters of the metadata quorum. */
public interface Voters {
    /** The default for a controller without other voters. */
    Voters NONE = List::of;

    /** The node ids, including that of the active controller. */
    List<Integer> ids();

    /** Whether voters can be added and removed (KIP-853). */
    default boolean isDynamic() {
        return false;
    }

    /** The voters that are missing committed records or have not fetched recently. */
    default List<Integer> lagging() {
        return List.of();
    }

    /** Asks the quorum to remove a voter. The request can be repeated, and may fail without notice. */
    default void remove(int nodeId) {
        // A static quorum keeps its voters.
    }
}
