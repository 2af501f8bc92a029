package dev.seedlog.logging;

import dev.seedlog.server.security.AuditLog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Formats a log line: UTC time with milliseconds, level, node, logger, message, and an optional stack trace. */
final class LogLine {

    private static final int NANOS_PER_MILLI = 1_000_000;
    private static final int LEVEL_WIDTH = 5;

    private LogLine() {
    }

    static String format(String time, Level level, String nodeId, String loggerName, @Nullable String message,
            @Nullable Throwable thrown) {
        StringBuilder line = new StringBuilder(128).append(time);
        line.append(' ').append(level);
        line.append(" ".repeat(LEVEL_WIDTH - level.toString().length()));
        line.append(" [").append(nodeId).append("] ");
        boolean isAudit = loggerName.equals(AuditLog.AUTHORIZER_LOGGER) || loggerName.equals(AuditLog.AUDIT_LOGGER);
        line.append(loggerName, isAudit ? 0 : loggerName.lastIndexOf('.') + 1, loggerName.length());
        // Line breaks are escaped, so that external input cannot forge a log line.
        line.append(": ").append(message == null ? "null" : message.replace("\r", "\\r").replace("\n", "\\n"));
        line.append(System.lineSeparator());
        if (thrown != null) {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace, true));
            line.append(trace);
        }
        return line.toString();
    }

    /** Formats the time by hand, because loading a formatter takes longer than all log lines of a start. */
    static String time(Instant instant) {
        StringBuilder line = new StringBuilder();
        ZonedDateTime at = instant.atZone(ZoneOffset.UTC);
        appendPadded(line, at.getYear(), 4).append('-');
        appendPadded(line, at.getMonthValue(), 2).append('-');
        appendPadded(line, at.getDayOfMonth(), 2).append('T');
        appendPadded(line, at.getHour(), 2).append(':');
        appendPadded(line, at.getMinute(), 2).append(':');
        appendPadded(line, at.getSecond(), 2).append('.');
        return appendPadded(line, at.getNano() / NANOS_PER_MILLI, 3).append('Z').toString();
    }

    private static StringBuilder appendPadded(StringBuilder line, int number, int width) {
        String digits = Integer.toString(number);
        return line.append("0".repeat(Math.max(0, width - digits.length()))).append(digits);
    }
}
