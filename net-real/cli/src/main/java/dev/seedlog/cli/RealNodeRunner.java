package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.logging.AuditOutput;
import dev.seedlog.logging.LogOutput;
import dev.seedlog.monitor.MemoryLimit;
import dev.seedlog.monitor.MonitorServer;
import dev.seedlog.node.BrokerProgram;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.real.NodeListener;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node on real sockets and files. */
final class RealNodeRunner implements NodeRunner {

    private static final int EXIT_MESSAGE_TIMEOUT_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(RealNodeRunner.class);
    private static final long BYTES_PER_MIB = 1024 * 1024;
    /** Flushing thousands of logs to a slow disk takes minutes. Service managers have shorter limits of their own. */
    private static final long STOP_TIMEOUT_MS = 600_000;

    private final PrintStream out;
    private final PrintStream err;
    private final Consumer<HostPort> lastClient;

    /**
     * @param lastClient gets the address of a node that stops when it is ready, and may use the node until it returns
     */
    RealNodeRunner(PrintStream out, PrintStream err, Consumer<HostPort> lastClient) {
        this.out = out;
        this.err = err;
        this.lastClient = lastClient;
    }

    @Override
    public int run(NodeConfig config, boolean stopWhenReady) {
        LogOutput.writeInBackground();
        try (AuditOutput audit = AuditOutput.open(config)) {
            return run(config, stopWhenReady, audit);
        } catch (IOException e) {
            err.println("seedlog start: " + e.getMessage());
            return ExitStatus.USAGE;
        } finally {
            LogOutput.flush();
        }
    }

    private int run(NodeConfig config, boolean stopWhenReady, AuditOutput audit) {
        RealNodeOptions options = RealNodeOptions.of(config);
        LOG.info("{}, Java {} on {} {}, {} shard(s), heap up to {} MiB", new BuildVersion().getVersion()[0],
                Runtime.version(), System.getProperty("os.name"), System.getProperty("os.arch"), options.shards(),
                Runtime.getRuntime().maxMemory() / BYTES_PER_MIB);
        String flaw = Base64Flaw.warning();
        if (flaw != null) {
            LOG.warn(flaw);
        }
        Ending ending = new Ending(stopWhenReady);
        CompletableFuture<String> clusterId = new CompletableFuture<>();
        QuorumObserver observer = new QuorumObserver() {
            @Override
            public void identified(String id) {
                clusterId.complete(id);
            }
        };
        RealNode node = RealNode.start(options, new BrokerProgram(config, NativeCodecs.load(config), observer), ending);
        ending.node(node);
        try (MonitorServer monitor = NodeMonitor.start(config.config(), config.listeners(), node);
                DiagnosticsSocket diagnostics = new DiagnosticsSocket(config, clusterId,
                        new NodeDiagnostics(config, () -> clusterId.getNow(""), NodeMonitor.monitored(node)))) {
            if (monitor != null) {
                LOG.info("Metrics at port {}: /metrics, /healthz, /readyz", monitor.port());
            }
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> stopAndHalt(node, ending, audit, diagnostics), "stop"));
            MemoryLimit.ofThisProcess().warning().ifPresent(LOG::warn);
            ending.await();
            return awaitEnd(node) ? ending.status() : ExitStatus.FAILURE;
        } catch (IOException e) {
            err.println("seedlog start: seedlog.metrics.port: " + e.getMessage() + "; choose another port or host");
            node.close();
            return ExitStatus.USAGE;
        }
    }

    /** Stops the node after a signal. A clean shutdown has the exit status of a success, not that of the signal. */
    private static void stopAndHalt(RealNode node, Ending ending, AuditOutput audit, DiagnosticsSocket diagnostics) {
        if (ending.isRunning()) {
            LOG.info("Shutting down because the process received a signal");
        }
        node.stop();
        int status = awaitEnd(node) ? ending.status() : ExitStatus.FAILURE;
        audit.close();
        diagnostics.close();
        LogOutput.flush();
        Runtime.getRuntime().halt(status);
    }

    private static boolean awaitEnd(RealNode node) {
        try {
            return node.awaitEnd(STOP_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Reports that the node is ready or why it failed, and waits for the node to terminate. */
    private final class Ending implements NodeListener {
        private final boolean stopWhenReady;
        private final CountDownLatch ended = new CountDownLatch(1);
        private final CountDownLatch known = new CountDownLatch(1);
        @LateInit
        private volatile RealNode node;
        private volatile int status = ExitStatus.OK;

        private Ending(boolean stopWhenReady) {
            this.stopWhenReady = stopWhenReady;
        }

        void node(RealNode started) {
            node = started;
            known.countDown();
        }

        boolean isRunning() {
            return ended.getCount() > 0;
        }

        int status() {
            return status;
        }

        void await() {
            awaitUninterrupted(ended);
        }

        @Override
        public void ready(HostPort bootstrap) {
            out.println("ready " + bootstrap);
            out.flush();
            if (stopWhenReady) {
                ClassWarmUpRun.begin(bootstrap, () -> {
                    lastClient.accept(bootstrap);
                    awaitUninterrupted(known);
                    node.stop();
                });
            }
        }

        @Override
        public void fatal(int exitStatus, String why) {
            status = exitStatus;
            // The reason may list several problems, or quote an exception that quotes a client.
            String message = why.lines().map(line -> "seedlog start: " + LogOutput.escape(line))
                    .collect(Collectors.joining(System.lineSeparator()));
            // The process must exit even if standard error is blocked, or its supervisor would not restart it.
            CompletableFuture.runAsync(() -> err.println(message), task -> {
                Thread printer = new Thread(task, "exit-message");
                printer.setDaemon(true);
                printer.start();
            }).completeOnTimeout(null, EXIT_MESSAGE_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
            ended.countDown();
        }

        @Override
        public void stopped() {
            ended.countDown();
        }

        private void awaitUninterrupted(CountDownLatch latch) {
            try {
                latch.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
