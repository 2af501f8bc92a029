package dev.seedlog.ci.cluster;

import dev.seedlog.sim.driver.ChildProcesses;
import dev.seedlog.sim.driver.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;

/** A tool or client that runs next to a cluster. The process is killed when the check's JVM exits. */
final class ClientProcess {

    /** Only catches hangs: no process is expected to run longer than the workload. */
    private static final Duration TIMEOUT = Duration.ofMinutes(12);
    private static final int TAIL_CHARS = 4_000;

    private final ProcessCluster cluster;
    private final String name;
    private final Path out;
    private final Path err;
    private final Process process;

    /** Starts a process whose output replaces {@code NAME.out} and {@code NAME.err} in the cluster's directory. */
    ClientProcess(ProcessCluster cluster, String name, ProcessBuilder builder) {
        this.cluster = cluster;
        this.name = name;
        this.out = cluster.directory().resolve(name + ".out");
        this.err = cluster.directory().resolve(name + ".err");
        this.process = ChildProcesses.start(builder.redirectOutput(out.toFile()).redirectError(err.toFile()));
    }

    void assertRunning() {
        if (!process.isAlive()) {
            throw cluster.failure(name + " is still running", describe());
        }
    }

    /** Sends SIGTERM, and waits for the process. */
    void stop() {
        process.destroy();
        awaitExit();
    }

    /** Waits for the process, and returns the exit status. */
    int awaitExit() {
        cluster.awaitUntil(name + " exits", TIMEOUT, () -> !process.isAlive(), this::describe);
        return process.exitValue();
    }

    /** Waits for the process, requires exit status 0, and returns the standard output. */
    String awaitSuccess() {
        if (awaitExit() != 0) {
            throw cluster.failure(name + " succeeds", describe());
        }
        return output();
    }

    /** The standard output so far. */
    String output() {
        return CheckFiles.read(out);
    }

    /** The state of the process, and the end of both output streams. */
    String describe() {
        return (process.isAlive() ? "running" : "exit status " + process.exitValue()) + "\n" + tail(out) + tail(err);
    }

    private static String tail(Path file) {
        String text = CheckFiles.read(file);
        return text.substring(Math.max(0, text.length() - TAIL_CHARS));
    }

    /** Waits for the process, which must fail with an error that contains a text. */
    void awaitFailure(String text) {
        if (awaitExit() == 0 || !describe().contains(text)) {
            throw cluster.failure(name + " fails with '" + text + "'", describe());
        }
        System.out.print(describe());
    }
}
