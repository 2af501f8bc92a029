package dev.seedlog.logging;

import dev.seedlog.env.LogLevels;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Reads and changes the log levels in this process. */
public final class ProcessLogLevels implements LogLevels {

    @Override
    public SortedMap<String, String> all() {
        LevelTable table = LogOutput.current().levels();
        SortedMap<String, String> all = new TreeMap<>();
        table.names().forEach(name -> all.put(name, table.levelOf(name)));
        if (LoggerFactory.getILoggerFactory() instanceof StderrLoggerFactory loggers) {
            loggers.names().forEach(name -> all.put(name, table.levelOf(name)));
        }
        return all;
    }

    @Override
    public void set(String logger, @Nullable String level) {
        LogOutput.level(logger, level == null ? null : Level.valueOf(level));
    }
}
