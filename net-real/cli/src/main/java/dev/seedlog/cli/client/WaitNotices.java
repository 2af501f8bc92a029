package dev.seedlog.cli.client;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Tells the user what a command is waiting for. Each distinct notice is printed once. Thread-safe. */
final class WaitNotices {

    private final Duration delay;
    private final Consumer<String> warnings;
    private final Set<String> printed = new HashSet<>();
    private boolean isMuted;

    WaitNotices(Duration delay, Consumer<String> warnings) {
        this.delay = delay;
        this.warnings = warnings;
    }

    /** A shorter wait gets no notice. */
    Duration delay() {
        return delay;
    }

    /**
     * Prints a notice, unless it was printed before.
     *
     * @param what the words after "waiting"
     * @param failures the connections that are failing; empty if there are none
     */
    synchronized void print(String what, String failures) {
        String sentence = "waiting " + what + (failures.isEmpty() ? "" : " (" + failures + ")");
        if (!isMuted && printed.add(sentence)) {
            warnings.accept(sentence);
        }
    }

    synchronized void mute() {
        isMuted = true;
    }
}
