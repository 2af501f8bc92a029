package dev.seedlog.controller.partition;

/** The kinds of leader election. */
public enum Election {
    /** Elects the preferred leader if it is available; otherwise keeps the leader or elects another ISR member. */
    PREFERRED,
    /** Keeps the leader if it is available; otherwise elects the first available ISR member. */
    ONLINE,
    /**
     * Unclean leader election: like ONLINE, but without an available ISR member, elects the first live replica, which
     * may be missing acknowledged records.
     */
    UNCLEAN
}
