package dev.seedlog.env.event;

import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

/** The log lines of events, without a logging provider. */
public final class LogLines {

    private LogLines() {
    }

    public static String of(LoggedEvent event) {
        Queue<SubstituteLoggingEvent> lines = new ArrayDeque<>();
        event.log(new EventRecordingLogger(new SubstituteLogger("test", lines, false), lines));
        return MessageFormatter.basicArrayFormat(lines.element().getMessage(), lines.element().getArgumentArray());
    }
}
