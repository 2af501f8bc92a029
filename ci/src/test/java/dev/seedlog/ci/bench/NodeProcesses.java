package dev.seedlog.ci.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The processes of a cluster, and what Linux has counted for all of them together. */
final class NodeProcesses {

    private static final double TICKS_PER_SECOND = 100;

    private final List<String> pids = new CopyOnWriteArrayList<>();
    /** The CPU time of each thread. The JVM ends idle compilers, and their time must still count. */
    private final Map<Path, Double> compilerSeconds = new HashMap<>();
    private final Map<Path, Double> workerSeconds = new HashMap<>();

    /** The CPU time until a moment, and the parts of the JIT compilers and of each other thread. */
    record CpuTime(double seconds, double compilerSeconds, Map<Path, Double> workerSeconds) {

        DoubleSummaryStatistics workersSince(CpuTime before) {
            return workerSeconds.entrySet().stream()
                    .mapToDouble(each -> each.getValue() - before.workerSeconds.getOrDefault(each.getKey(), 0.0))
                    .summaryStatistics();
        }
        double compilerPercentSince(CpuTime before) {
            return 100 * (compilerSeconds - before.compilerSeconds)
                    / Math.max(seconds - before.seconds, 1 / TICKS_PER_SECOND);
        }
    }

    /** Runs a command to its end, and returns its output. */
    static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has failed: " + output);
        }
        return output;
    }

    void add(long pid) {
        pids.add(Long.toString(pid));
    }

    void clear() {
        pids.clear();
    }

    List<String> pids() {
        return List.copyOf(pids);
    }

    /** Signals all processes together. Fails if a process has exited. */
    void signal(String name) throws IOException, InterruptedException {
        run(List.of("sh", "-c", "kill -" + name + " " + String.join(" ", pids())));
    }

    /** User and system time until now. */
    double cpuSeconds() throws IOException {
        double seconds = 0;
        for (String pid : pids()) {
            seconds += secondsOf(Files.readString(Path.of("/proc", pid, "stat")));
        }
        return seconds;
    }

    CpuTime cpuTime() throws IOException {
        for (String pid : pids()) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
                threads.forEach(this::readThread);
            }
        }
        return new CpuTime(cpuSeconds(), compilerSeconds.values().stream().mapToDouble(Double::doubleValue).sum(),
                Map.copyOf(workerSeconds));
    }

    private void readThread(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            (stat.contains(" CompilerThre") ? compilerSeconds : workerSeconds).put(thread, secondsOf(stat));
        } catch (IOException e) {
            // The thread has ended since it was listed.
        }
    }

    static double secondsOf(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    double residentMegabytes() throws IOException {
        long kibibytes = 0;
        for (String pid : pids()) {
            kibibytes += Long.parseLong(field(Path.of("/proc", pid, "status"), "VmRSS").split(" ")[0]);
        }
        return kibibytes * 1024 / 1e6;
    }

    /** The value of the first line "name: value" of a file in /proc; "unknown" if there is none. */
    static String field(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> line.startsWith(name)).findFirst()
                .map(line -> line.substring(line.indexOf(':') + 1).strip()).orElse("unknown");
    }
}
