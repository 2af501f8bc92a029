package dev.seedlog.ci.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** The sentences below table and chart that say where and how the figures were measured. */
final class Conditions {

    private Conditions() {
    }

    static List<String> of(Options options) throws IOException {
        long memoryKibibytes = Long.parseLong(NodeProcesses.field(Path.of("/proc/meminfo"), "MemTotal").split(" ")[0]);
        return List.of(
                "All nodes and the client share one machine: %d cores (%s), %.0f GB, Linux %s, %s, Java %s.".formatted(
                        Runtime.getRuntime().availableProcessors(),
                        NodeProcesses.field(Path.of("/proc/cpuinfo"), "model name"), memoryKibibytes * 1024 / 1e9,
                        System.getProperty("os.version").replaceAll("-.*", ""),
                        Files.getFileStore(Benchmark.WORK).type(), System.getProperty("java.version")),
                "Kafka %s and Seedlog %s, on %s. Load average before the run: %s.".formatted(AppInfoParser.getVersion(),
                        System.getProperty("bench.commit"), LocalDate.now(),
                        Files.readString(Path.of("/proc/loadavg")).split(" ")[0]),
                "%d partitions, a replica on every node, acks=all, page cache only. The load generator is %d producers."
                        .formatted(options.partitions, LoadGenerator.PRODUCERS),
                "The systems are warmed up and take turns, one running at a time. Pairs: %d; a load lasts at most %s s."
                        .formatted(options.pairs, Double.toString(options.seconds).replaceAll("\\.0$", "")),
                "The floor is the cheapest program that we know which receives, checks and appends the same bytes.");
    }
}
