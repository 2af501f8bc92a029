package dev.seedlog.ci.bench;

import dev.seedlog.sim.driver.ChildProcesses;
import dev.seedlog.sim.driver.ClusterFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;

/**
 * Starts a cluster of each target, warms each up, and lets them take turns at the cases. Only one cluster runs at a
 * time: the others are stopped with SIGSTOP, so they stay warm and take no CPU time. specs/results/performance.md has
 * the method, and ci/bench/run.sh the command line.
 */
public final class Benchmark {

    /** The folder of the nodes, which the calling script creates and deletes. */
    static final Path WORK = Path.of(System.getProperty("bench.work"));

    /** A cluster is warm when its JIT compilers take less than this share of its CPU time, in a round of all cases. */
    static final double WARM_COMPILER_PERCENT = 5;
    static final int USAGE = 2;

    private final Options options;
    private final List<BenchCluster> clusters = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private volatile boolean ending;

    private Benchmark(Options options) {
        this.options = options;
    }

    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        Options options;
        try {
            options = new Options(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println("ci/bench/run.sh: " + e.getMessage() + "; see --help");
            System.exit(USAGE);
            return;
        }
        if (options.reportOnly) {
            BenchReport.write(new Figures());
        } else {
            System.exit(new Benchmark(options).run() ? 0 : 1);
        }
    }

    private boolean run() throws IOException {
        Figures.begin(Figures.FILE, Conditions.of(options));
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
        try {
            for (int nodes : options.nodeCounts) {
                if (!options.cases.isEmpty()) {
                    compare(nodes);
                }
            }
            if (options.wide) {
                compareWide();
            }
            Figures.complete(Figures.FILE);
            return true;
        } catch (Exception | ClusterFailure e) {
            if (!ending) {
                e.printStackTrace();
                for (BenchCluster cluster : clusters) {
                    cluster.showOutput();
                }
            }
            return false;
        }
    }

    /** Reports what was measured, also after a failure or a signal. {@link ChildProcesses} kills the nodes. */
    private void end() {
        ending = true;
        try {
            BenchReport.write(new Figures());
        } catch (IOException e) {
            System.err.println("The report could not be written: " + e);
        }
    }

    private void compare(int nodes) throws Exception {
        for (int pair = 1; pair <= options.pairs; pair++) {
            closeClusters();
            for (BenchTarget target : options.targets) {
                start(target, nodes, pair);
            }
        }
        for (BenchCluster cluster : clusters) {
            cluster.processes.signal("CONT");
            warmUp(cluster);
            cluster.processes.signal("STOP");
        }
        for (int pair = 1; pair <= options.pairs; pair++) {
            for (int turn = 0; turn < clusters.size(); turn++) {
                // The order alternates, so that performance drift on the host favors no target.
                BenchCluster cluster = clusters.get(pair % 2 == 1 ? turn : clusters.size() - 1 - turn);
                cluster.processes.signal("CONT");
                measure(cluster, pair);
                cluster.processes.signal("STOP");
            }
        }
        closeClusters();
    }

    /** This case ends with a kill, so each turn has a node of its own. */
    private void compareWide() throws Exception {
        List<BenchTarget> order = new ArrayList<>(options.targets);
        order.removeIf(BenchTarget::isFloor);
        for (int pair : IntStream.rangeClosed(1, options.pairs).toArray()) {
            for (BenchTarget target : order) {
                var cluster = new BrokerCluster(target.with(target.label(), WideCase.SETTINGS), 1, 1,
                        Files.createTempDirectory(WORK, "cluster"));
                clusters.add(cluster);
                cluster.start();
                new WideCase(cluster, load -> new Measurement(cluster, options.seconds, recorder(cluster, pair, load)))
                        .run(options.warmUpSeconds, options.producers);
                closeClusters();
            }
            Collections.reverse(order);
        }
    }

    private void closeClusters() {
        clusters.forEach(BenchCluster::close);
        clusters.clear();
    }

    private void start(BenchTarget target, int nodes, int pair) throws Exception {
        Path folder = Files.createTempDirectory(WORK, "cluster");
        BenchCluster cluster = target.isFloor() ? new FloorCluster(target, nodes, options.partitions, folder)
                : new BrokerCluster(target, nodes, options.partitions, folder);
        clusters.add(cluster);
        ObjDoubleConsumer<Measure> recorder = recorder(cluster, pair, Figures.START);
        recorder.accept(Measure.FIRST_RECORD, cluster.start() / 1e9);
        recorder.accept(Measure.MEMORY, cluster.processes.residentMegabytes());
        cluster.processes.signal("STOP");
    }

    private void warmUp(BenchCluster cluster) throws Exception {
        long endNanos = System.nanoTime() + (long) (options.warmUpSeconds * cluster.nodes * 1e9);
        double percent;
        do {
            NodeProcesses.CpuTime before = cluster.processes.cpuTime();
            for (Case each : casesOf(cluster)) {
                if (System.nanoTime() < endNanos) {
                    each.run(new Measurement(cluster, options.seconds, (measure, value) -> {}));
                }
            }
            percent = cluster.processes.cpuTime().compilerPercentSince(before);
            progress(cluster, "warm-up", Measure.COMPILER_SHARE, percent);
        } while (percent >= WARM_COMPILER_PERCENT && System.nanoTime() < endNanos);
    }

    private void measure(BenchCluster cluster, int pair) throws Exception {
        NodeProcesses.CpuTime before = cluster.processes.cpuTime();
        for (Case each : casesOf(cluster)) {
            profile(cluster, "JFR.start", "settings=profile");
            each.run(new Measurement(cluster, options.seconds, recorder(cluster, pair, each.title())));
            profile(cluster, "JFR.stop", "filename=%s/%s-%d-%s-%d.jfr".formatted(options.profiles,
                    cluster.target.label().replaceAll("\\W+", "-"), cluster.nodes, each.name(), pair));
        }
        ObjDoubleConsumer<Measure> recorder = recorder(cluster, pair, Figures.UNDER_LOAD);
        recorder.accept(Measure.MEMORY, cluster.processes.residentMegabytes());
        recorder.accept(Measure.COMPILER_SHARE, cluster.processes.cpuTime().compilerPercentSince(before));
    }

    private List<Case> casesOf(BenchCluster cluster) {
        return options.cases.stream().filter(each -> each.appliesTo().test(cluster.target)).toList();
    }

    /** Sends a command to the flight recorder of Seedlog's first node. */
    private void profile(BenchCluster cluster, String command, String argument) throws Exception {
        if (options.profiles != null && cluster.target.kind() == BenchTarget.Kind.SEEDLOG) {
            Files.createDirectories(options.profiles);
            NodeProcesses.run(List.of(ChildProcesses.jdkTool("jcmd"), "-J-Xmx128m",
                    cluster.processes.pids().get(0), command, "name=bench", argument));
        }
    }

    private ObjDoubleConsumer<Measure> recorder(BenchCluster cluster, int pair, String load) {
        return (measure, value) -> {
            Figures.append(Figures.FILE, new Figures.Row(cluster.nodes, load, measure), cluster.target.label(), pair,
                    value);
            progress(cluster, "pair " + pair + ", " + load, measure, value);
        };
    }

    private void progress(BenchCluster cluster, String what, Measure measure, double value) {
        System.err.printf("%4.0f s  %s, %s, %s: %s %s %s%n", (System.nanoTime() - startNanos) / 1e9,
                BenchReport.titleOf(cluster.nodes), cluster.target.label(), what, measure.title, Spread.format(value),
                measure.unit);
    }
}
