package dev.seedlog.env;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and changes the process's log levels. Loggers are named after classes and inherit their package's level. */
public interface LogLevels {

    /** The name of the parent of all loggers. */
    String ROOT = "root";

    /** A process without changeable levels. */
    LogLevels NONE = new LogLevels() {
        @Override
        public SortedMap<String, String> all() {
            return Collections.unmodifiableSortedMap(new TreeMap<>());
        }

        @Override
        public void set(String logger, @Nullable String level) {
            throw new UnsupportedOperationException("there are no loggers");
        }
    };

    /** The levels of all loggers and of packages with a level of their own, in upper case, such as INFO. */
    SortedMap<String, String> all();

    /**
     * Sets the level of a logger or package until the process ends.
     *
     * @param level the level in upper case; null for that of the parent
     */
    void set(String logger, @Nullable String level);
}
