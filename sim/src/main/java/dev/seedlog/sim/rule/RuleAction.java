package dev.seedlog.sim.rule;

import java.util.Locale;

/** What a {@link RequestRule} does to a request. */
public enum RuleAction {
    /** Returns an error. The broker never sees the request. */
    ERROR,
    /** Lets the broker apply the request, and replaces the response with an error. */
    ERROR_AFTER,
    /** Lets the broker apply the request, and closes the connection instead of responding. */
    LOSE_RESPONSE,
    /** Closes the connection. The broker never sees the request. */
    DISCONNECT,
    /** Passes the request to the broker after a delay. */
    DELAY,
    /** Keeps the request from the broker until the rule is released or discarded. */
    HOLD,
    /** Only counts the request. Other rules still apply to it. */
    COUNT;

    /** The name that users write. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean returnsError() {
        return this == ERROR || this == ERROR_AFTER;
    }
}
