package dev.seedlog.sim.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.ClientSecurity;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.real.NodeListener;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.sim.live.FaultInjector;
import dev.seedlog.sim.live.LiveRun;
import dev.seedlog.sim.page.NodeLanes;
import dev.seedlog.sim.page.OperationLanes;
import dev.seedlog.sim.page.Page;
import dev.seedlog.sim.report.Excerpt;
import dev.seedlog.sim.report.RecordedTimeline;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.ReportJson;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.storm.LogFileEvents;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Runs the simulator's workload clients against a real cluster, and reports the result. */
final class LiveClients {

    /** The approximate number of batches per second. */
    static final int BATCHES_PER_SECOND = 100;
    private static final long STOP_MS = 10_000;

    private final CommandSpec spec;
    private final HistoryFile history;
    private final boolean json;
    private Map<Integer, Path> logs = Map.of();
    private TimelineOption page = new TimelineOption();
    private ClientSecurity security = ClientSecurity.NONE;
    private @Nullable Path stopFile;

    /**
     * @param history receives the history
     * @param json whether to print the result as JSON
     */
    LiveClients(CommandSpec spec, HistoryFile history, boolean json) {
        this.json = json;
        this.spec = spec;
        this.history = history;
    }

    /** Adds the log files of the nodes, by id. */
    LiveClients withLogs(Map<Integer, Path> files) {
        logs = files;
        return this;
    }

    /** Lets the clients use TLS and authentication. */
    LiveClients withSecurity(ClientSecurity ofClients) {
        security = ofClients;
        return this;
    }

    /** Ends the work as soon as this file exists. */
    LiveClients withStopFile(@Nullable Path file) {
        stopFile = file;
        return this;
    }

    /** Sets the option that writes the timeline viewer for the run. */
    LiveClients withPage(TimelineOption option) {
        page = option;
        return this;
    }

    /**
     * Runs the clients, checks their history and prints the verdict.
     *
     * @param troubles injects faults
     * @param ending runs after the clients have stopped and before the verdict, and describes what else went wrong
     * @return the exit status
     */
    int run(LiveRun.Plan plan, FaultInjector troubles, Supplier<List<String>> ending) throws IOException {
        CountDownLatch over = new CountDownLatch(1);
        Listener listener = new Listener(over);
        LiveRun live = new LiveRun(plan, troubles, over::countDown)
                .endingWhen(() -> stopFile != null && Files.exists(stopFile));
        RealNode node = RealNode.start(RealNodeOptions.named(spec.name()),
                (env, control) -> live.createShard(SaslNetwork.ofClient(env, security), control), listener);
        long beganNanos = System.nanoTime();
        ProgressLine progress = ProgressLine.start(spec.commandLine().getErr(),
                () -> new ProgressLine.Status((double) (System.nanoTime() - beganNanos) / plan.nanos(),
                        live.activity()));
        try (progress) {
            over.await();
            node.stop();
            if (!node.awaitEnd(STOP_MS)) {
                node.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            node.close();
            return ExitStatus.FAILURE;
        }
        if (listener.why != null) {
            spec.commandLine().getErr().println(spec.qualifiedName() + ": " + listener.why);
            return ExitStatus.FAILURE;
        }
        return evaluate(live, ending);
    }

    private int evaluate(LiveRun live, Supplier<List<String>> ending) throws IOException {
        history.write(live.history());
        PrintWriter out = spec.commandLine().getOut();
        out.println(live.history().size() + " entries; acknowledged " + live.counts().acked() + " records, polled "
                + live.counts().polled() + ", retried " + live.counts().retries() + " batches");
        List<Violation> violations = new ArrayList<>(Violation.findIn(live.history()));
        boolean stuck = !live.converged() && violations.size() == 1;
        long endNanos = live.history().getLast().timeNanos();
        ending.get().forEach(what -> violations.add(new Violation("node-exit", what, endNanos, List.of())));
        List<Excerpt> timelines = violations.isEmpty() ? List.of() : timeline(live).explain(violations);
        if (json) {
            out.println(ReportJson.line(new JsonObject().put("seed", live.seed())
                    .put("verdict", violations.isEmpty() ? "valid" : "invalid"), violations, timelines));
        } else {
            Report.print(out, violations, timelines);
            out.println(violations.isEmpty() ? "valid" : "invalid");
        }
        out.flush();
        page.write(() -> draw(live, violations));
        if (stuck) {
            return ExitStatus.NO_PROGRESS;
        }
        return violations.isEmpty() ? ExitStatus.OK : ExitStatus.VIOLATION;
    }

    private Page draw(LiveRun live, List<Violation> violations) throws IOException {
        Page generated = new Page(spec.name() + " with seed " + live.seed(), violations.isEmpty() ? "valid" : "invalid",
                live.history().size() + " entries", violations);
        NodeLanes nodes = new NodeLanes(generated);
        timeline(live).eventsOfNodes().forEach(nodes::addOfRealNode);
        live.history().forEach(new OperationLanes(generated)::accept);
        return generated;
    }

    private RecordedTimeline timeline(LiveRun live) throws IOException {
        RecordedTimeline timeline = new RecordedTimeline();
        live.history().forEach(timeline::accept);
        for (Map.Entry<Integer, Path> log : logs.entrySet()) {
            timeline.addNode(log.getKey(),
                    LogFileEvents.read(log.getValue(), "node-" + log.getKey(), live.beganMillis()));
        }
        return timeline;
    }

    /** Waits for the node that runs the clients to exit. */
    private static final class Listener implements NodeListener {
        private final CountDownLatch over;
        private volatile @Nullable String why;

        private Listener(CountDownLatch over) {
            this.over = over;
        }

        @Override
        public void ready(HostPort at) {
            // Clients have no listeners.
        }

        @Override
        public void fatal(int exitStatus, String reason) {
            why = reason;
            over.countDown();
        }

        @Override
        public void stopped() {
            over.countDown();
        }
    }
}
