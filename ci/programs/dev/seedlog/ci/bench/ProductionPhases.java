package dev.seedlog.ci.bench;

import dev.seedlog.sim.driver.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Takes the production benchmark's measurements while a {@link FixedRateLoad} runs without interruption. The phases are
 * warm-up, steady state, system call counting and catch-up.
 */
final class ProductionPhases {

    static final String STEADY = "steady state";
    static final String CATCH_UP = "catch-up read";
    static final String WARM_CATCH_UP = "third catch-up read";
    static final String END_TO_END = ": end-to-end latency";
    static final List<Percentile> PERCENTILES = List.of(new Percentile(Measure.P50, 50),
            new Percentile(Measure.P90, 90), new Percentile(Measure.P99, 99), new Percentile(Measure.P999, 99.9),
            new Percentile(Measure.P9999, 99.99));

    private static final String PRODUCE = ": produce latency";
    private static final int WINDOW_SECONDS = 30;
    private static final int WARM_WINDOWS = 2;
    /** Stricter than the limit for the measurement, so that a late burst of compilation does not invalidate a run. */
    private static final double WARM_UP_COMPILER_PERCENT = 3;
    private static final double MAX_LAG_SECONDS = 1;
    private static final double MIN_IDLE_PERCENT = 10;
    private static final int SYSTEM_CALL_SECONDS = 15;
    /** The pause before the last catch-up read. A real backlog on disk has not been read a moment earlier. */
    private static final int BACKLOG_AGE_SECONDS = 60;

    private final ProductionOptions options;
    /** Null for an existing cluster, whose processes and files are not accessible. */
    private final BrokerCluster cluster;
    private final int brokers;
    private final String topic;
    private final FixedRateLoad load;
    private final Path file;
    private final NodeProcesses nodes;
    private final NodeProcesses clients = new NodeProcesses();
    private final long startNanos = System.nanoTime();

    /** A reported latency percentile, with a rank between 0 and 100. */
    record Percentile(Measure measure, double rank) {
    }

    /** The cumulative counters at a phase boundary, and the latencies since the previous snapshot. */
    private final class Snapshot {
        final double seconds = elapsedSeconds();
        final double hostIdleSeconds = NodeProcesses.hostIdleSeconds();
        final long records = load.consumed();
        final long[] positions = load.positions();
        final double lagSeconds = load.lagSeconds();
        final Histogram endToEnd = load.endToEndMicros.getIntervalHistogram();
        final Histogram produce = load.produceMicros.getIntervalHistogram();
        final double batches = load.batches();
        final double sentRecords = load.sentRecords();
        final long readWriteCalls = nodes.ioCounter("syscr") + nodes.ioCounter("syscw");
        final long diskReadBytes = nodes.ioCounter("read_bytes");
        final NodeProcesses.CpuTime nodeCpu = nodes.cpuTime();
        final NodeProcesses.CpuTime clientCpu = clients.cpuTime();
        final long contextSwitches = nodes.contextSwitches();

        Snapshot() throws IOException {
        }

        double nodeCoresSince(Snapshot start) {
            return (nodeCpu.seconds() - start.nodeCpu.seconds()) / (seconds - start.seconds);
        }
    }

    ProductionPhases(ProductionOptions options, BrokerCluster cluster, int brokers, String topic, FixedRateLoad load,
            Path file) {
        this.options = options;
        this.cluster = cluster;
        this.brokers = brokers;
        this.topic = topic;
        this.load = load;
        this.file = file;
        nodes = cluster == null ? new NodeProcesses() : cluster.processes;
        clients.add(ProcessHandle.current().pid());
    }

    void run() throws Exception {
        // Starting JFR for the first time discards compiled code, so that must happen before the warm-up.
        profile("JFR.start", "settings=profile");
        profile("JFR.stop", "");
        warmUp();
        profile("JFR.start", "settings=profile");
        progress("Measuring the steady state for %d s", options.steadySeconds);
        Snapshot start = new Snapshot();
        load.runFor(options.steadySeconds);
        Snapshot end = new Snapshot();
        recordSteadyState(start, end);
        profile("JFR.stop", "filename=\"" + options.profiles + "/"
                + file.getFileName().toString().replace(".tsv", "-{pid}.jfr\""));
        if (cluster != null) {
            countSystemCalls();
        }
        if (Math.max(start.lagSeconds, end.lagSeconds) > MAX_LAG_SECONDS) {
            withholdRatios("the rate was not sustained (the lag went from %.1f s to %.1f s)".formatted(start.lagSeconds,
                    end.lagSeconds));
            return;
        }
        if (options.catchUpSeconds > 0) {
            catchUp(CATCH_UP, start.positions, end.positions);
        }
        if (options.catchUpSeconds > 0 && cluster != null) {
            // The first two reads also pay for the JIT compilation of their code.
            evictTopic();
            load.readBacklog(start.positions, end.positions, Duration.ofSeconds(options.catchUpSeconds));
            load.runFor(Math.min(BACKLOG_AGE_SECONDS, options.steadySeconds));
            catchUp(WARM_CATCH_UP, start.positions, end.positions);
        }
        load.drain();
    }

    private void warmUp() throws Exception {
        Snapshot start = new Snapshot();
        int warmWindows = 0;
        for (int left = options.warmUpSeconds; left > 0 && warmWindows < WARM_WINDOWS; left -= WINDOW_SECONDS) {
            load.runFor(Math.min(left, WINDOW_SECONDS));
            Snapshot end = new Snapshot();
            double nodePercent = end.nodeCpu.compilerPercentSince(start.nodeCpu);
            double clientPercent = end.clientCpu.compilerPercentSince(start.clientCpu);
            boolean isWarm = cluster != null && Math.max(nodePercent, clientPercent) < WARM_UP_COMPILER_PERCENT
                    && end.lagSeconds <= MAX_LAG_SECONDS;
            warmWindows = isWarm ? warmWindows + 1 : 0;
            progress("Warming up: lag %.2f s, p99 %.0f ms, client JIT %.1f%%%s", end.lagSeconds,
                    end.endToEnd.getValueAtPercentile(99) / 1e3, clientPercent, cluster == null ? ""
                            : ", node JIT %.1f%% of %.2f cores".formatted(nodePercent, end.nodeCoresSince(start)));
            start = end;
        }
        // After a short warm-up, the cluster may still be working off the lag from its cold start.
        for (int second = 0; second < WINDOW_SECONDS && load.lagSeconds() > MAX_LAG_SECONDS / 2; second++) {
            load.runFor(1);
        }
        record("warm-up", Measure.DURATION, elapsedSeconds());
    }

    private void recordSteadyState(Snapshot start, Snapshot end) throws IOException {
        double seconds = end.seconds - start.seconds;
        long records = end.records - start.records;
        double batches = end.batches - start.batches;
        record(STEADY, Measure.RECORDS, records / seconds);
        record(STEADY, Measure.BATCH_RECORDS, (end.sentRecords - start.sentRecords) / batches);
        record(STEADY, Measure.CLIENT_CORES, (end.clientCpu.seconds() - start.clientCpu.seconds()) / seconds);
        double idlePercent = 100 * (end.hostIdleSeconds - start.hostIdleSeconds) / seconds;
        record(STEADY, Measure.HOST_IDLE, idlePercent);
        if (idlePercent < MIN_IDLE_PERCENT) {
            note("the host's CPU was saturated, which caps CPU usage and increases latency and batch size");
        }
        recordLatencies(STEADY, end);
        if (cluster == null) {
            withholdRatios("the warm-up of an existing cluster cannot be verified");
            return;
        }
        recordNodeUsage(STEADY, start, end);
        record(STEADY, Measure.CONTEXT_SWITCHES, (end.contextSwitches - start.contextSwitches) / batches);
        record(STEADY, Measure.READ_WRITE_CALLS, (end.readWriteCalls - start.readWriteCalls) / batches);
        double compilerPercent = end.nodeCpu.compilerPercentSince(start.nodeCpu);
        if (compilerPercent >= Benchmark.WARM_COMPILER_PERCENT) {
            withholdRatios("the nodes were not warm (JIT compilation used %.1f%% of their CPU time)"
                    .formatted(compilerPercent));
        }
    }

    private void countSystemCalls() throws InterruptedException {
        int seconds = Math.min(SYSTEM_CALL_SECONDS, options.steadySeconds);
        progress("Counting system calls for %d s", seconds);
        double startSeconds = elapsedSeconds();
        double startBatches = load.batches();
        try {
            // Compare rates, because perf needs additional time to attach and detach.
            double callsPerSecond = (double) nodes.countSystemCalls(seconds) / seconds;
            double batchesPerSecond = (load.batches() - startBatches) / (elapsedSeconds() - startSeconds);
            record(STEADY, Measure.SYSTEM_CALLS, callsPerSecond / batchesPerSecond);
        } catch (IOException e) {
            progress("Failed to count system calls: %s", e.getMessage());
            note("only read and write system calls were counted, because perf was unavailable");
        }
    }

    private void evictTopic() throws Exception {
        progress("Evicting the topic from the page cache");
        cluster.evictFromPageCache(topic);
        // Exclude the latency caused by the flushes, and by re-reading the last page of each segment.
        load.runFor(3);
    }

    private void catchUp(String phase, long[] from, long[] to) throws Exception {
        if (cluster != null) {
            evictTopic();
        }
        progress("Reading the backlog for at most %d s", options.catchUpSeconds);
        Snapshot start = new Snapshot();
        long records = load.readBacklog(from, to, Duration.ofSeconds(options.catchUpSeconds));
        Snapshot end = new Snapshot();
        double megabytes = records * FixedRateLoad.RECORD_BYTES / 1e6;
        double diskMegabytes = (end.diskReadBytes - start.diskReadBytes) / 1e6;
        record(phase, Measure.THROUGHPUT, megabytes / (end.seconds - start.seconds));
        record(phase, Measure.BACKLOG, megabytes);
        if (cluster != null) {
            record(phase, Measure.DISK_READS, diskMegabytes);
            recordNodeUsage(phase, start, end);
        }
        // Include the records that the catch-up read delayed beyond its own end.
        load.awaitScheduled();
        end.endToEnd.add(load.endToEndMicros.getIntervalHistogram());
        end.produce.add(load.produceMicros.getIntervalHistogram());
        recordLatencies(phase, end);
        if (diskMegabytes < 0.9 * megabytes) {
            note("the backlog may have been read from the page cache instead of the disk");
        }
        if (end.seconds - start.seconds >= options.catchUpSeconds) {
            note("the catch-up read reached its time limit");
        }
    }

    private void recordNodeUsage(String phase, Snapshot start, Snapshot end) throws IOException {
        record(phase, Measure.BROKER_CORES, end.nodeCoresSince(start));
        record(phase, Measure.COMPILER_SHARE, end.nodeCpu.compilerPercentSince(start.nodeCpu));
        record(phase, Measure.MEMORY, nodes.residentMegabytes());
    }

    private void recordLatencies(String phase, Snapshot end) {
        recordPercentiles(phase + END_TO_END, end.endToEnd);
        recordPercentiles(phase + PRODUCE, end.produce);
    }

    private void recordPercentiles(String section, Histogram micros) {
        if (micros.getTotalCount() > 0) {
            PERCENTILES.forEach(each -> record(section, each.measure, micros.getValueAtPercentile(each.rank) / 1e3));
            record(section, Measure.MAX_LATENCY, micros.getMaxValue() / 1e3);
        }
    }

    private void profile(String command, String argument) throws Exception {
        if (options.profiles != null) {
            Files.createDirectories(options.profiles);
            for (String pid : nodes.pids()) {
                NodeProcesses.run(List.of(ChildProcesses.jdkTool("jcmd"), "-J-Xmx128m", pid, command, "name=bench",
                        argument.replace("{pid}", pid)));
            }
        }
    }

    private void record(String section, Measure measure, double value) {
        if (Double.isFinite(value)) {
            Figures.append(file, new Figures.Row(brokers, section, measure), options.label, 1, value);
        }
    }

    private void note(String text) {
        Figures.addCondition(file, options.label + ": " + text + ".");
    }

    private void withholdRatios(String reason) {
        Figures.withholdRatios(file, options.label, reason);
    }

    private double elapsedSeconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private void progress(String format, Object... arguments) {
        System.err.printf("%4.0f s  %s%n", elapsedSeconds(), format.formatted(arguments));
    }
}
