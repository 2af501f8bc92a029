package dev.seedlog.controller.plan;

/**
 * Determines whether the reassignment planner may add replicas to a broker, and whether it must move the existing
 * replicas off that broker.
 */
public enum Availability {
    /** Replicas may be added and removed. */
    OPEN,
    /**
     * The broker is down, cordoned or in maintenance. No replicas are added, and balancing removes replicas only if it
     * is full.
     */
    CLOSED,
    /** All replicas must leave the broker, without reducing the number of racks that any partition spans. */
    LEAVING,
    /** Like LEAVING, but a replica may go to a rack that already hosts the partition if there is no alternative. */
    LOST;

    /** Whether all replicas must leave the broker. */
    public boolean isEmptied() {
        return this == LEAVING || this == LOST;
    }
}
