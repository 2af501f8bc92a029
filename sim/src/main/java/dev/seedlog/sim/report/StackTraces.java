package dev.seedlog.sim.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats exceptions for a simulation failure report. */
public final class StackTraces {

    /** The start of a line with a frame. */
    static final String FRAME = "at ";

    private static final int MAX_FRAMES = 12;
    private static final String OURS = "dev.seedlog.";
    /** The method of the simulator that calls a node. */
    private static final String TURN = "runPhases";

    private StackTraces() {
    }

    /** The frames of an exception, then its causes with theirs. Frames of libraries are mostly omitted. */
    public static List<String> lines(@Nullable Throwable failure) {
        List<String> lines = new ArrayList<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause != failure) {
                lines.add("caused by " + cause);
            }
            StackTraceElement innermost = cause.getStackTrace().length == 0 ? null : cause.getStackTrace()[0];
            Arrays.stream(cause.getStackTrace()).takeWhile(frame -> !frame.getMethodName().equals(TURN))
                    .filter(frame -> frame == innermost || frame.getClassName().startsWith(OURS))
                    .limit(MAX_FRAMES).forEach(frame -> lines.add(FRAME + frame));
        }
        return lines;
    }
}
