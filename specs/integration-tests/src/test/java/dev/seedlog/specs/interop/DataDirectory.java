package dev.seedlog.specs.interop;

import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.cli.main.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kafka.tools.StorageTool;

/** A data directory that Apache Kafka and Seedlog use in turn, each as a process of its own. */
public final class DataDirectory {

    static final String CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";

    private final Path folder;
    private final NodePorts ports = NodePorts.free();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private int starts;

    public DataDirectory(Path folder) {
        this.folder = folder;
        settings.put("process.roles", "broker,controller");
        settings.put("node.id", "1");
        settings.put("listeners", ports.listeners());
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("log.dirs", path().toString());
        settings.put("offsets.topic.num.partitions", "3");
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("transaction.state.log.num.partitions", "3");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "3");
        settings.put("share.coordinator.state.topic.replication.factor", "1");
        settings.put("share.coordinator.state.topic.min.isr", "1");
        settings.put("group.initial.rebalance.delay.ms", "0");
        // Kafka responses DeleteRecords before it is durable. A kill would undo it.
        settings.put("log.flush.start.offset.checkpoint.interval.ms", "200");
        settings.put("log.initial.task.delay.ms", "200");
        dynamicVoters();
    }

    /** Uses dynamic voters. The configuration only has the address of the controller. */
    DataDirectory dynamicVoters() {
        settings.remove("controller.quorum.voters");
        settings.put("controller.quorum.bootstrap.servers", "localhost:" + ports.controller());
        return this;
    }

    /** Uses static voters from the configuration. */
    DataDirectory staticVoters() {
        settings.remove("controller.quorum.bootstrap.servers");
        settings.put("controller.quorum.voters", "1@localhost:" + ports.controller());
        return this;
    }

    /** Sets a configuration of the next node. */
    public DataDirectory set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Has consumer, streams and share groups assign immediately, so that their responses do not depend on time. */
    public DataDirectory withoutGroupDelays() {
        return set("group.consumer.assignment.interval.ms", "0").set("group.streams.assignment.interval.ms", "0")
                .set("group.streams.initial.rebalance.delay.ms", "0").set("group.share.assignment.interval.ms", "0");
    }

    /** Resets a configuration of the next node to its default. */
    DataDirectory unset(String key) {
        settings.remove(key);
        return this;
    }

    public Path path() {
        return folder.resolve("data");
    }

    public String bootstrap() {
        return ports.bootstrap();
    }

    public NodePorts ports() {
        return ports;
    }

    /** Formats the directory with Kafka's code. */
    public void formatByKafka(List<String> options) {
        List<String> arguments = new ArrayList<>(List.of("format", "--cluster-id", CLUSTER_ID, "--config",
                configFile().toString()));
        arguments.addAll(options);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = StorageTool.execute(arguments.toArray(String[]::new), new PrintStream(output, true));
        if (status != 0) {
            throw new AssertionError(output.toString());
        }
    }

    /** Starts Apache Kafka on this directory, and waits until it serves. */
    public ForkedJvm startKafka() {
        ForkedJvm kafka = ForkedJvm.start(output("kafka"), Map.of(), "kafka.Kafka", List.of(configFile().toString()));
        kafka.awaitLine("Kafka Server started");
        return kafka;
    }

    /** Starts Seedlog on this directory, and waits until it serves. */
    public ForkedJvm startSeedlog() {
        ForkedJvm seedlog = runSeedlog();
        seedlog.awaitLine("ready ");
        return seedlog;
    }

    /** Formats the directory with Seedlog. If that fails, the start shows the reason again. */
    private void format() {
        List<String> arguments = new ArrayList<>(List.of("format", "--cluster-id", CLUSTER_ID, "--config",
                configFile().toString()));
        if (!settings.containsKey("controller.quorum.voters")) {
            arguments.add("--standalone");
        }
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        SeedlogCommand.execute(SeedlogCommand.commandLine(Main.commands()).setOut(nowhere).setErr(nowhere),
                arguments.toArray(String[]::new));
    }

    /** Starts Seedlog on this directory without waiting, because it may fail. A new directory is formatted first. */
    ForkedJvm runSeedlog() {
        if (Files.notExists(path().resolve("meta.properties"))) {
            format();
        }
        return ForkedJvm.start(output("seedlog"), Map.of(), "dev.seedlog.cli.main.Main",
                List.of("start", "--config", configFile().toString()));
    }

    /** Waits until a file at the top of the directory has this line. */
    void awaitLine(String file, String line) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (Files.notExists(path().resolve(file)) || !Files.readAllLines(path().resolve(file)).contains(line)) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("no '" + line + "' in " + file);
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** The number of metadata snapshots. */
    long snapshots() throws IOException {
        try (Stream<Path> files = Files.list(path().resolve("__cluster_metadata-0"))) {
            return files.filter(file -> file.toString().endsWith(".checkpoint")).count();
        }
    }

    /** The bytes of each file, by path. */
    Map<String, List<Byte>> contents() {
        Map<String, List<Byte>> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(path())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                List<Byte> bytes = new ArrayList<>();
                for (byte each : Files.readAllBytes(file)) {
                    bytes.add(each);
                }
                contents.put(path().relativize(file).toString(), bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }

    private Path configFile() {
        try {
            Files.createDirectories(path());
            List<String> lines = settings.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
                    .toList();
            return Files.write(folder.resolve("server.properties"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path output(String who) {
        return folder.resolve(starts++ + "-" + who + ".out");
    }
}
