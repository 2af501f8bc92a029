package dev.seedlog.env.event;

import org.slf4j.Logger;

/** An event that also writes a log line for operators. Simulator reports do not depend on the text of the line. */
public interface LoggedEvent extends Event {

    /** Logs the line at its level. */
    void log(Logger to);
}
