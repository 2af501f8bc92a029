package dev.seedlog.group.classic;

/**
 * The initial rebalance delay of an empty group, which is extended while new members join (KIP-134).
 *
 * @param isRunning whether the delay is running, so that the generation does not start yet
 * @param newMember whether a member has joined during the current delay
 * @param remainingMs how much longer the delay may be extended
 */
record InitialDelay(boolean isRunning, boolean newMember, int remainingMs) {

    /** No delay is running. */
    static final InitialDelay NONE = new InitialDelay(false, false, 0);

    static InitialDelay start(int remainingMs) {
        return new InitialDelay(true, false, Math.max(0, remainingMs));
    }

    InitialDelay memberJoined() {
        return new InitialDelay(isRunning, true, remainingMs);
    }

    /** The length of the extension; 0 if no member has joined during the delay. */
    int nextMs(int delayMs) {
        return newMember ? Math.min(delayMs, remainingMs) : 0;
    }

    InitialDelay extend(int nextMs) {
        return new InitialDelay(isRunning, false, remainingMs - nextMs);
    }
}
