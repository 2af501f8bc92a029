package dev.seedlog.sim.oracle.deadline;

/** The actions that a node must take when a timeout expires. {@link Deadlines} checks that they happen on time. */
enum Duty {

    FENCING("fenced broker", Evidence.COMMIT, Storage.DURABLE),
    RESIGNATION("resigned as the leader of", Evidence.EVENT, Storage.VOLATILE),
    ISR_SHRINK("proposed an ISR without the followers that are missing a record of", Evidence.EVENT, Storage.VOLATILE),
    SESSION("removed the silent member", Evidence.COMMIT, Storage.DURABLE),
    REVOCATION("removed the member that does not revoke,", Evidence.COMMIT, Storage.DURABLE),
    CLASSIC_SESSION("removed the silent classic member", Evidence.RESPONSE, Storage.DURABLE),
    JOIN("removed the member that does not join again,", Evidence.RESPONSE, Storage.VOLATILE),
    SYNC("removed the member that does not sync,", Evidence.RESPONSE, Storage.VOLATILE),
    ABORT("aborted the transaction of", Evidence.COMMIT, Storage.DURABLE),
    EXPIRATION("expired the unused state of", Evidence.COMMIT, Storage.DURABLE),
    GROUP_DELETION("deleted the empty group", Evidence.COMMIT, Storage.DURABLE),
    PRODUCER_EXPIRATION("expired the idle producer id in", Evidence.RESPONSE, Storage.VOLATILE),
    LOCK_EXPIRY("released", Evidence.RESPONSE, Storage.VOLATILE);

    private final String action;
    private final Evidence evidence;
    private final Storage storage;

    /** The observation that proves, after the deadline, that the node has not acted. */
    enum Evidence {

        /** The node emits an event as soon as it acts, and no such event has been seen. */
        EVENT,

        /** All records that the node had appended by the deadline are committed, and none has the action. */
        COMMIT,

        /** The action leaves no record, but a later request gets a response that the action would have prevented. */
        RESPONSE
    }

    /** Whether the state that a timer is based on survives a leader change. */
    enum Storage {
        DURABLE, VOLATILE
    }

    Duty(String action, Evidence evidence, Storage storage) {
        this.action = action;
        this.evidence = evidence;
        this.storage = storage;
    }

    /** The action in words, up to its target. */
    String action() {
        return action;
    }

    Evidence evidence() {
        return evidence;
    }

    boolean isVolatile() {
        return storage == Storage.VOLATILE;
    }
}
