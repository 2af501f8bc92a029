package dev.seedlog.cli;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The JVM settings for the processes of a local cluster.
 *
 * @param main the main class, which has the command {@code start}
 * @param options the JVM options
 * @param classPath the class path
 */
public record NodeJvm(Class<?> main, List<String> options, String classPath) {

    private static final Pattern HEAP_SIZE = Pattern.compile("^-Xm[sx]|RAMPercentage=|HeapSize=");

    /** Copies the options. */
    public NodeJvm {
        options = List.copyOf(options);
    }

    /**
     * The settings of this process, with another main class. The nodes share one host, so each gets a small heap unless
     * the options specify a heap size.
     */
    public static NodeJvm ofThisProcess(Class<?> main) {
        List<String> inherited = ManagementFactory.getRuntimeMXBean().getInputArguments();
        List<String> options = new ArrayList<>(List.of("-XX:+ExitOnOutOfMemoryError"));
        if (inherited.stream().noneMatch(HEAP_SIZE.asPredicate())) {
            options.addAll(List.of("-Xms64m", "-Xmx512m"));
        }
        options.addAll(inherited);
        return new NodeJvm(main, options, System.getProperty("java.class.path"));
    }

    /** The command that runs the main class. */
    public List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return command;
    }
}
