package dev.seedlog.env;

/** A timer that can be started, rescheduled and stopped. */
public interface Timer {

    /**
     * Starts the timer, or reschedules it.
     *
     * @param delayNanos the delay from the start of this event loop iteration; with zero or less it expires in the next
     *     iteration's timer phase
     */
    void startIn(long delayNanos);

    /** Stops the timer. It does not expire afterwards, not even in the current event loop iteration. */
    void stop();

    /** Whether the timer is running. */
    boolean armed();
}
