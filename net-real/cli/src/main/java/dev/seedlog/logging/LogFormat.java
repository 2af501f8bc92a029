package dev.seedlog.logging;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** The format of log lines. */
enum LogFormat {

    /** Lines for people. */
    TEXT {
        @Override
        String line(String time, Level level, String nodeId, String loggerName, String message,
                @Nullable Throwable thrown) {
            return LogLine.format(time, level, nodeId, loggerName, message, thrown);
        }
    },

    /** A JSON object a line, with the members time, level, node, logger, message, and perhaps exception. */
    JSON {
        @Override
        String line(String time, Level level, String nodeId, String loggerName, String message,
                @Nullable Throwable thrown) {
            StringBuilder line = new StringBuilder(256).append('{');
            member(line, "time", time);
            member(line.append(','), "level", level.name());
            member(line.append(','), "node", nodeId);
            member(line.append(','), "logger", loggerName);
            member(line.append(','), "message", String.valueOf(message));
            if (thrown != null) {
                member(line.append(','), "exception", LogLine.stackTrace(thrown));
            }
            return line.append('}').append(System.lineSeparator()).toString();
        }
    };

    abstract String line(String time, Level level, String nodeId, String loggerName, String message,
            @Nullable Throwable thrown);

    /** Parses a name in any case. */
    static LogFormat parse(String name) {
        try {
            return valueOf(name.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            System.err.println("there is no log format '" + name + "': text or json; text is used");
            return TEXT;
        }
    }

    private static void member(StringBuilder line, String name, String value) {
        line.append('"').append(name).append("\":\"");
        for (int i = 0; i < value.length(); i++) {
            char character = value.charAt(i);
            if (character == '"' || character == '\\') {
                line.append('\\').append(character);
            } else if (LogLine.needsEscape(character)) {
                line.append(String.format("\\u%04x", (int) character));
            } else {
                line.append(character);
            }
        }
        line.append('"');
    }
}
