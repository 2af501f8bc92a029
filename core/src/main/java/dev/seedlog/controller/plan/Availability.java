package dev.seedlog.controller.plan;

/** The part that a broker has in a plan. */
public enum Availability {
    /** The broker gives and takes replicas. */
    OPEN,
    /** The broker is down, cordoned or in maintenance. It takes no replicas, and gives some only if it is full. */
    CLOSED,
    /** All replicas must leave the broker, and no partition may lose a rack by that. */
    LEAVING,
    /** Like LEAVING, but a copy in a rack that has one already is better than none. */
    LOST;

    /** Whether all replicas must leave the broker. */
    public boolean isEmptied() {
        return this == LEAVING || this == LOST;
    }
}
