package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.node.tool.RecoverProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataBackup;
import dev.seedlog.sim.fault.MetadataFiles;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.wire.extension.StoreStatus;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

/**
 * Three nodes with an object store, and the work that clients and an operator give them. An operator error may stop any
 * node or partition, so each step tries for a while and then continues. Only the {@link OperatorErrorChecker} demands
 * results.
 */
final class OperatorErrorCluster {
    static final String LOGS = "/data";
    static final String METADATA = "/metadata";
    static final List<String> DIRECTORIES = List.of(LOGS, METADATA);
    static final String URL_KEY = "seedlog.remote.storage.url";
    static final String URL = "s3://bucket/cluster";

    /** The longest interval of a periodic task: object store sweep, fencing token update or scrubbing. */
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(200);

    final SimulatedCluster cluster;
    final SimObjectStore store;
    final OperatorErrorClient client;

    /** The log lines of the replicas since the last start of all nodes. */
    private final Queue<SubstituteLoggingEvent> logged = new ArrayDeque<>();
    private final Set<ReplicaEvent.AwaitsQuarantinedLog> namedMoves = new LinkedHashSet<>();

    /** The state of a cluster at one moment. */
    record Backup(Map<Integer, Map<String, byte[]>> files, MetadataBackup metadata, SimObjectStore store) {
        /** Replaces a directory of a stopped node, which may be of another cluster. */
        void restore(SimulatedNode node, String directory) {
            remove(node, directory);
            files.get(node.id()).forEach((path, content) -> {
                if (path.startsWith(directory + "/")) {
                    write(node.disk(), path, content);
                }
            });
        }
    }

    /** Creates the hosts with empty disks. Clusters with different seeds write different records. */
    OperatorErrorCluster(long seed) {
        var builder = ClusterDriver.simulated(seed).brokers(3).configs(Map.of(URL_KEY, URL, "metadata.log.dir",
                METADATA, "auto.leader.rebalance.enable", "false", "seedlog.disk.reserve.bytes", "0"));
        Stream.of("seedlog.remote.sweep.interval.ms", "seedlog.scrub.pause.ms")
                .forEach(name -> builder.config(name, String.valueOf(PERIOD.toMillis())));
        Stream.of("log.cleaner.backoff.ms", "log.retention.check.interval.ms", "seedlog.directory.epoch.interval.ms",
                "seedlog.remote.storage.timeout.ms", "remote.log.manager.task.retry.backoff.max.ms",
                "log.segment.delete.delay.ms", "log.initial.task.delay.ms")
                .forEach(name -> builder.config(name, "1500"));
        cluster = builder.config("remote.log.manager.task.interval.ms", "400").build().allowDataLoss();
        cluster.nodes().forEach(SimulatedNode::allowExit);
        store = cluster.world().objectStore();
        client = new OperatorErrorClient(cluster, seed);
        Logger recorder = new SubstituteLogger("nodes", logged, false);
        cluster.world().observe((node, event) -> {
            if (event instanceof ReplicaEvent ofReplica) {
                ofReplica.log(recorder);
            }
            if (event instanceof ReplicaEvent.AwaitsQuarantinedLog move) {
                namedMoves.add(move);
            } else if (event instanceof NodeEvent.ReclaimsLog reclaimed) {
                namedMoves.removeIf(
                        move -> reclaimed.path().equals(move.path().replace("+no-replica-", "+superseded-")));
            }
        });
    }

    private static void write(SimDisk disk, String path, byte[] content) {
        disk.provide(path.substring(0, path.lastIndexOf('/')));
        disk.touch(path);
        disk.overwrite(path, content);
    }

    static void remove(SimulatedNode node, String directory) {
        if (node.disk().isDirectory(directory)) {
            node.disk().loseDirectory(directory);
        }
    }

    Backup backUp() {
        Map<Integer, Map<String, byte[]>> files = new TreeMap<>();
        cluster.nodes().forEach(node -> files.put(node.id(), filesOf(node)));
        return new Backup(files, new MetadataFiles(cluster.node(1).disk(), METADATA).backUp(), store.copy());
    }

    static Map<String, byte[]> filesOf(SimulatedNode node) {
        Map<String, byte[]> files = new TreeMap<>();
        DIRECTORIES.forEach(directory -> files.putAll(SweptCluster.files(node, directory)));
        return files;
    }

    /** Waits for a while, and returns whether the condition holds. */
    boolean soon(BooleanSupplier condition) {
        long endNanos = cluster.nowNanos() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (cluster.nowNanos() > endNanos) {
                return false;
            }
            cluster.runFor(POLL);
        }
        return true;
    }

    void runPeriodicTasks() {
        cluster.runFor(PERIOD.plusSeconds(1));
    }

    /** Stops nodes as a supervisor does, which kills the slow ones. */
    void stop(List<SimulatedNode> nodes) {
        nodes.stream().filter(SimulatedNode::isRunning).forEach(SimulatedNode::beginStop);
        soon(() -> nodes.stream().noneMatch(SimulatedNode::isRunning));
        nodes.forEach(SimulatedNode::kill);
    }

    /** Starts the nodes that are down. If all are, they may have any metadata. */
    void start() {
        if (cluster.nodes().stream().noneMatch(SimulatedNode::isRunning)) {
            cluster.oracle().beforeQuorumRecovery(0);
            logged.clear();
        }
        cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(SimulatedNode::start);
        soon(() -> cluster.nodes().stream().allMatch(node -> node.isServing() || !node.isRunning()));
    }

    /** Runs {@code seedlog recover} on all nodes, which are stopped. */
    void recover(MetadataBackup copy) {
        String path = "/copy-" + cluster.nowNanos();
        for (SimulatedNode node : cluster.nodes()) {
            copy.copyTo(cluster.world(), node.machine(), path);
            node.run(new RecoverProgram(node.nodeConfig(), CodecInstances.pureJava(),
                    new RecoverOptions(List.of(path), path, true), cluster::note));
            assertNull(node.exitReason());
        }
    }

    /** Renames the quarantined logs as the nodes have asked, except logs that a node has since replicated again. */
    void moveLogsBack() {
        stop(cluster.nodes());
        namedMoves.removeIf(move -> cluster.nodes().stream()
                .anyMatch(node -> node.disk().isDirectory(move.path().replace("+no-replica-", "+superseded-"))));
        namedMoves.forEach(move -> {
            SimDisk disk = cluster.nodes().stream().map(SimulatedNode::disk)
                    .filter(each -> each.isDirectory(move.path())).findFirst().orElseThrow();
            disk.names(move.path(), false).forEach(
                    name -> write(disk, move.formerPath() + "/" + name, disk.content(move.path() + "/" + name)));
            disk.loseDirectory(move.path());
        });
        namedMoves.clear();
        start();
    }

    List<SimulatedNode> serving() {
        return cluster.nodes().stream().filter(SimulatedNode::isServing).toList();
    }

    /** Sends an administrator's request, and returns whether it has succeeded. */
    boolean call(AdminCall<?> call) {
        return !serving().isEmpty() && cluster.call(call).isOk();
    }

    void setTiering(boolean isOn) {
        Stream.of(OperatorErrorTopic.values()).filter(topic -> topic.isTiered() && client.stateOf(topic) != null)
                .forEach(topic -> call(ConfigCalls.alterTopic(topic.topic(), new TreeMap<>(Map.of(
                        "remote.storage.enable", String.valueOf(isOn), "remote.log.delete.on.disable", "true",
                        "local.retention.bytes", "1")))));
    }

    /** Lets each node lead while records are written and the periodic tasks run. A step ends each turn. */
    void leadInTurn(Runnable step) {
        for (SimulatedNode node : cluster.nodes()) {
            Stream.of(OperatorErrorTopic.values()).forEach(topic -> elect(node, topic));
            cluster.runFor(Duration.ofSeconds(1));
            client.write(Duration.ZERO);
            runPeriodicTasks();
            step.run();
        }
    }

    private void elect(SimulatedNode node, OperatorErrorTopic topic) {
        PartitionImage state = client.stateOf(topic);
        if (node.isServing() && state != null && state.hasLeader() && state.leader() != node.id()
                && state.replicas().contains(node.id())
                && soon(() -> cluster.isrOf(topic.topic(), 0).contains(node.id()))) {
            call(PlacementCalls.reassign(topic.partition(),
                    state.replicas().stream().sorted(Comparator.comparing(id -> id != node.id())).toList()));
            call(PlacementCalls.electPreferred(topic.partition()));
        }
    }

    /** The store as {@code seedlog status} shows it for each broker. */
    List<StoreStatus> statuses() {
        return serving().stream()
                .map(node -> cluster.call(ClusterCalls.details(new AdminCall.BrokerAt(node.address()))))
                .filter(AdminResult::isOk).map(result -> result.value().store()).toList();
    }

    /** The errors of replicas, the problems in {@code seedlog status}, and the reasons of exits. */
    List<String> messages() {
        return Stream.of(
                logged.stream().filter(line -> line.getLevel() == Level.ERROR).map(SubstituteLoggingEvent::getMessage)
                        .toList().stream(),
                statuses().stream().flatMap(
                        status -> Stream.concat(Stream.of(status.problem()), status.partitionProblems().stream())),
                cluster.nodes().stream().filter(node -> !node.isRunning()).map(SimulatedNode::exitReason))
                .flatMap(Function.identity())
                .filter(message -> message != null && !message.isEmpty()).distinct().toList();
    }

    /** Does what {@code seedlog tier adopt} does, if the status of a broker offers it. */
    void adopt() {
        statuses().stream().map(StoreStatus::adoptionCode).filter(code -> !code.isEmpty()).findFirst()
                .ifPresent(code -> call(ConfigCalls.alter(ConfigResource.ALL_BROKERS,
                        Map.of("seedlog.remote.storage.adopt", code), SimpleCall.ANY)));
    }
}
