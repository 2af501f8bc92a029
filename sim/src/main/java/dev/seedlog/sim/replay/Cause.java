package dev.seedlog.sim.replay;

import dev.seedlog.sim.report.Violation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives a key by which similar failures are grouped: the violation kind and, for an exception, the source line. */
public final class Cause {

    /** A frame of our code. Those in {@code base} are helpers that many callers share. */
    private static final Pattern FRAME =
            Pattern.compile("at \\S*dev\\.seedlog\\.(?!base\\.)\\S+\\((\\w+\\.java:\\d+)\\)");

    private Cause() {
    }

    /** The kind of a violation. For an exception, the line that threw it follows. */
    public static String of(Violation violation) {
        // A run that exhausts the heap or never ends stops at an arbitrary line.
        if (!violation.kind().endsWith("-failed")) {
            return violation.kind();
        }
        return violation.kind() + violation.operations().stream().map(FRAME::matcher).filter(Matcher::matches)
                .map(frame -> " at " + frame.group(1)).findFirst().orElse("");
    }
}
