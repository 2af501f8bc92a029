package dev.seedlog.cli;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

/**
 * Details of how the user invoked {@code bin/seedlog}. The script passes them in because the JVM cannot detect them.
 */
public final class Launcher {

    private static final String NAME = "seedlog";

    private Launcher() {
    }

    /** The command as the user types it: its name if it is in the PATH, else the path with which it was called. */
    public static String command() {
        Path called = Path.of(System.getProperty("seedlog.launcher", NAME));
        List<String> searched = List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        return String.valueOf(searched.contains(String.valueOf(called.getParent())) ? called.getFileName() : called);
    }

    /** Whether standard error is a terminal that can redraw a line. */
    public static boolean isStderrTerminal() {
        return Boolean.getBoolean("seedlog.stderr.terminal") && !"dumb".equals(System.getenv("TERM"));
    }
}
