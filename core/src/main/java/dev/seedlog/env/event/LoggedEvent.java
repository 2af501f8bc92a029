package dev.seedlog.env.event;

import org.slf4j.Logger;

/** An event with a log line. The line is for operators; no report depends on it. */
public interface LoggedEvent extends Event {

    /** Logs the line at its level. */
    void log(Logger to);
}
