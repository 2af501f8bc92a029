package dev.seedlog.sim.driver;

import static dev.seedlog.sim.driver.ChildProcesses.concat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The server software that a {@link ProcessNode} runs.
 *
 * @param name the name in logs and failure messages
 * @param formatCommand a command that accepts the options of {@code kafka-storage.sh format}
 * @param startCommand a command that accepts the path of a {@code server.properties} file. A script must {@code exec}
 *     the server, so that signals reach the server
 * @param readyLine matches part of the line that the server prints when startup is complete
 * @param cleanExitStatus the exit status after SIGTERM and a clean shutdown
 */
public record NodeImplementation(String name, List<String> formatCommand, List<String> startCommand, Pattern readyLine,
        int cleanExitStatus) {

    private static final int TERMINATED = 143;

    /** Seedlog from a {@code bin/seedlog} launcher. A checkout should be built first, or startup may time out. */
    public static NodeImplementation seedlog(Path launcher) {
        return seedlog("Seedlog", List.of(launcher.toString()));
    }

    /** Seedlog from any command that accepts the {@code format} and {@code start} subcommands. */
    public static NodeImplementation seedlog(String name, List<String> command) {
        return new NodeImplementation(name, concat(command, List.of("format")), concat(command, List.of("start")),
                Pattern.compile("ready \\S+:\\d+$"), 0);
    }

    /**
     * Apache Kafka on the current JDK.
     *
     * @param classPath the jars of one Kafka version, and an SLF4J binding that prints the INFO messages of
     *     {@code kafka.server.KafkaRaftServer} to the console
     */
    public static NodeImplementation kafka(String name, String classPath, List<String> jvmOptions) {
        List<String> java = concat(List.of(ChildProcesses.jdkTool("java"), "-cp", classPath), jvmOptions);
        return new NodeImplementation(name, concat(java, List.of("kafka.tools.StorageTool", "format")),
                concat(java, List.of("kafka.Kafka")), Pattern.compile("Kafka Server started"), TERMINATED);
    }

    @Override
    public String toString() {
        return name;
    }
}
