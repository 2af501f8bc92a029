package dev.seedlog.cli;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.logging.RecentLines;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.monitor.JvmMetrics;
import dev.seedlog.monitor.MemoryLimit;
import dev.seedlog.monitor.MonitoredNode;
import dev.seedlog.real.plugin.PluginSecrets;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The part of a debug bundle that only a node's own process can supply. Files that need the event loops or the disks
 * come last, so that a stalled node still delivers its logs and thread dump.
 */
final class NodeDiagnostics {

    private static final long TIMEOUT_MS = 5_000;
    /** Other options, such as system properties and agent arguments, may contain passwords. */
    private static final Pattern SAFE_JVM_OPTION = Pattern.compile("-XX:[+-]\\w+|(-Xm[snx]|-XX:\\w+=)[\\d.]+\\w?");

    /** A multi-line secret without line continuations is parsed as setting names, so unusual names are hidden. */
    private static final Pattern SETTING_NAME = Pattern.compile("listeners|[a-z0-9_-]+[.][a-z0-9._-]+");

    private final NodeConfig config;
    /** Supplies an empty string until the node knows its cluster id. */
    private final Supplier<String> clusterId;
    private final MonitoredNode node;
    /** The latest disk query. It is reused until it completes, so that a frozen disk blocks only one thread. */
    private CompletableFuture<String> diskQuery = CompletableFuture.completedFuture("");

    NodeDiagnostics(NodeConfig config, Supplier<String> clusterId, MonitoredNode node) {
        this.config = config;
        this.clusterId = clusterId;
        this.node = node;
    }

    void writeTo(ZipOutputStream zip) throws IOException {
        add(zip, "cluster-id.txt", clusterId.get());
        add(zip, "process.txt", process());
        add(zip, "config.txt", staticConfig());
        add(zip, "log.txt", RecentLines.ALL.text());
        add(zip, "warnings.txt", RecentLines.WARNINGS.text());
        add(zip, "threads.txt", threads());
        MetricReport report = node.report(TIMEOUT_MS);
        if (report != null) {
            JvmMetrics.addTo(report);
            zip.putNextEntry(new ZipEntry("metrics.txt"));
            OutputStream buffered = new BufferedOutputStream(zip);
            PrometheusText.write(report, buffered);
            buffered.flush();
            zip.closeEntry();
        }
        add(zip, "disks.txt", queryDisks().copy()
                .completeOnTimeout("The disks did not respond.\n", TIMEOUT_MS, TimeUnit.MILLISECONDS).join());
    }

    private synchronized CompletableFuture<String> queryDisks() {
        if (diskQuery.isDone()) {
            diskQuery = CompletableFuture.supplyAsync(this::disks, DiagnosticsSocket::inBackground);
        }
        return diskQuery;
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(PluginSecrets.redact(text).getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    private String process() {
        RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
        MemoryLimit memory = MemoryLimit.ofThisProcess();
        return String.join("\n", new BuildVersion().getVersion()[0],
                "Java: " + jvm.getVmVendor() + " " + Runtime.version(),
                "system: " + String.join(" ",
                        Stream.of("os.name", "os.version", "os.arch").map(System::getProperty).toList()),
                "processors: " + Runtime.getRuntime().availableProcessors(),
                "memory limit in bytes: " + memory.limitBytes(), "maximum heap in bytes: " + memory.heapBytes(),
                "JVM options: " + jvm.getInputArguments().stream().filter(SAFE_JVM_OPTION.asMatchPredicate()).toList(),
                "started: " + Instant.ofEpochMilli(jvm.getStartTime()),
                "ready: " + node.whyNotReady(TIMEOUT_MS).map(reason -> "no, " + reason).orElse("yes"), "");
    }

    /** An unknown setting may belong to a plugin, so its value counts as a secret. */
    private String staticConfig() {
        return Stream.concat(config.config().entries().stream(), config.config().unknownEntries().stream())
                .map(entry -> (SETTING_NAME.matcher(entry.name()).matches() ? entry.name() : entry.source()) + "="
                        + (Config.keyOf(entry).map(ConfigKey::sensitive).orElse(true) ? "(hidden)" : entry.value()))
                .sorted().collect(Collectors.joining("\n", "", "\n"));
    }

    private static String threads() {
        StringBuilder text = new StringBuilder();
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
            // ThreadInfo itself prints only eight frames.
            text.append(thread.toString().lines().findFirst().orElseThrow());
            Stream.of(thread.getStackTrace()).forEach(frame -> text.append("\n\tat ").append(frame));
            text.append("\n\n");
        }
        return text.toString();
    }

    private String disks() {
        return Stream.concat(config.logDirs().stream(), Stream.of(config.metadataLogDir())).distinct()
                .map(path -> path + ": " + usageOf(Path.of(path)) + "\n").collect(Collectors.joining());
    }

    private static String usageOf(Path directory) {
        try {
            FileStore store = Files.getFileStore(directory);
            return store.type() + (store.isReadOnly() ? ", read-only, " : ", ") + store.getUsableSpace() + " of "
                    + store.getTotalSpace() + " bytes free";
        } catch (IOException e) {
            return e.toString();
        }
    }
}
