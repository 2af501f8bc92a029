package dev.seedlog.sim.driver;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.security.ClientSecurity;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.node.Topology;
import dev.seedlog.real.NodeStatus;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.sim.live.ReservedPorts;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * A cluster of operating system processes, for checks that need real signals, separate heaps, or Apache Kafka nodes.
 * Each node can switch its {@linkplain NodeImplementation implementation} at a restart:
 *
 * <pre>{@code
 * try (var cluster = ClusterDriver.processes(directory, kafka).brokers(3).topic("orders", 6, 3).start()) {
 *     cluster.leaderOf("orders", 0).kill().start(seedlog).awaitServing();
 * }
 * }</pre>
 *
 * <p>Listeners are configured as in a {@link RealCluster}. The nodes inherit this JVM's environment variables, and
 * {@linkplain ChildProcesses do not outlive it}. The driver never deletes files, so logs are available after a failure.
 *
 * <p>The driver observes the nodes only through their output and the Kafka protocol. Leaders and ISRs come from an
 * arbitrary broker, and may be stale. {@link #metadata}, metrics and network partitions are not supported.
 */
public final class ProcessCluster extends AbstractCluster<ProcessNode> {

    private static final long POLL_MS = 20;

    private final Topology topology;
    private final Path directory;
    private final List<String> formatOptions;
    private final ClientSecurity security;
    private final Duration timeout;
    private final Duration stopTimeout;
    private final ReservedPorts ports = new ReservedPorts();
    private final List<ProcessNode> nodes = new ArrayList<>();
    private @Nullable RealClientLoop clientLoop;
    private boolean isClosed;

    /** Describes a process cluster. {@link ClusterDriver#processes} creates the builder. */
    public static final class Builder extends ClusterBuilder<Builder> {

        private final Path directory;
        private final NodeImplementation implementation;
        private final List<String> formatOptions = new ArrayList<>();
        private String clusterId = RealCluster.newClusterId();
        private ClientSecurity security = ClientSecurity.NONE;
        private Duration timeout = TIMEOUT;
        private Duration stopTimeout = TIMEOUT;
        private boolean isBehindProxy;

        Builder(Path directory, NodeImplementation implementation) {
            this.directory = directory.toAbsolutePath();
            this.implementation = implementation;
        }

        /** Sets the cluster id, which is random by default. */
        public Builder clusterId(String id) {
            clusterId = id;
            return this;
        }

        /** Adds options to every node's format command, such as {@code --add-scram}. */
        public Builder formatOptions(String... options) {
            formatOptions.addAll(List.of(options));
            return this;
        }

        /** Sets the TLS and SASL client properties for the driver's own requests to the first listener. */
        public Builder clientProperties(Map<String, String> properties) {
            Map<String, ConfigEntry> entries = new TreeMap<>();
            properties.forEach((name, value) -> entries.put(name, new ConfigEntry(name, value, "client properties")));
            security = ClientSecurity.of(entries);
            return this;
        }

        /** Sets the time limit for startup and for awaited conditions; one minute by default. */
        public Builder timeout(Duration limit) {
            timeout = limit;
            return this;
        }

        /** Sets the time limit for a node's shutdown; one minute by default. */
        public Builder stopTimeout(Duration limit) {
            stopTimeout = limit;
            return this;
        }

        /** Makes each {@linkplain ProcessNode#listeners listener} advertise a second port, for the caller's proxy. */
        public Builder behindProxy() {
            isBehindProxy = true;
            return this;
        }

        /** Creates the cluster, but leaves formatting, startup and topic creation to the caller, who must close it. */
        public ProcessCluster build() {
            AgronaAccess.verify();
            return new ProcessCluster(this);
        }

        @Override
        public ProcessCluster start() {
            ProcessCluster cluster = build();
            try {
                cluster.format();
                cluster.nodes.forEach(ProcessNode::start);
                cluster.nodes.forEach(ProcessNode::awaitServing);
                topics().forEach(cluster::createTopic);
                return cluster;
            } catch (RuntimeException | Error e) {
                cluster.release();
                throw e;
            }
        }
    }

    private ProcessCluster(Builder builder) {
        super(builder.topology());
        topology = builder.topology();
        directory = builder.directory;
        security = builder.security;
        timeout = builder.timeout;
        stopTimeout = builder.stopTimeout;
        // The id is attached to its option, because a random id may start with a dash.
        formatOptions = new ArrayList<>(List.of("--cluster-id=" + builder.clusterId));
        formatOptions.addAll(builder.featureOptions());
        formatOptions.addAll(builder.formatOptions);
        for (Topology.Member member : topology.members()) {
            var settings = new RealNodeSettings(member, port -> port == 0 ? ports.next() : port, builder.isBehindProxy);
            builder.overrides(member).forEach(settings::override);
            nodes.add(new ProcessNode(this, member, settings, builder.implementation));
        }
    }

    /** Formats all nodes in parallel. With dynamic voters, the first controller becomes the only voter. */
    public void format() {
        for (Topology.Member member : topology.members()) {
            String voters = topology.needsFormat(member) ? "--standalone" : "--no-initial-controllers";
            node(member.id()).beginFormat(topology.hasDynamicVoters() ? List.of(voters) : List.of());
        }
        nodes.forEach(ProcessNode::awaitFormatted);
    }

    /** The absolute path of the directory that contains the node directories. */
    public Path directory() {
        return directory;
    }

    @Override
    public List<ProcessNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    List<String> formatOptions() {
        return formatOptions;
    }

    Duration stopTimeout() {
        return stopTimeout;
    }

    Map<String, String> settingsOf(Topology.Member member) {
        return topology.settings(member, each -> node(each.id()).listeners());
    }

    @Override
    public ProcessNode activeController() {
        AtomicInteger leaderId = new AtomicInteger();
        awaitUntil("a controller is active", () -> {
            QuorumCalls.Quorum quorum = call(QuorumCalls.describe()).value();
            leaderId.set(quorum == null ? -1 : quorum.leaderId());
            return leaderId.get() >= 0 && node(leaderId.get()).isRunning();
        });
        return node(leaderId.get());
    }

    /** Builds the image from a Metadata response, which has only replicas, ISRs, leaders and leader epochs. */
    @Override
    @Nullable TopicImage topicImage(String name) {
        var topic = call(MetadataCalls.topic(name)).value();
        if (topic == null) {
            return null;
        }
        IntList none = IntList.empty();
        TreePMap<Integer, PartitionImage> partitions = TreePMap.empty();
        for (var each : topic.partitions()) {
            var assignment = new ReplicaAssignment(each.replicaNodes(), List.of(), none, none);
            partitions = partitions.plus(each.partitionIndex(), new PartitionImage(assignment, each.isrNodes(), none,
                    none, LeaderRecoveryState.RECOVERED, each.leaderId(), each.leaderEpoch(), 0));
        }
        return new TopicImage(name, topic.topicId(), partitions);
    }

    @Override
    public MetadataImage metadata() {
        throw unsupported("metadata images");
    }

    @Override
    public void partition(Collection<? extends ClusterNode> side, Collection<? extends ClusterNode> otherSide) {
        throw unsupported("network partitions");
    }

    @Override
    public void heal() {
        throw unsupported("network partitions");
    }

    static UnsupportedOperationException unsupported(String feature) {
        return new UnsupportedOperationException(
                "process clusters do not support " + feature + "; use ClusterDriver.real() or simulated()");
    }

    @Override
    public WireClient connect(HostPort address) {
        if (clientLoop == null) {
            clientLoop = new RealClientLoop(this);
        }
        return new WireClient(clientLoop, address, null);
    }

    @Override
    Runnable runClient(NodeProgram program) {
        NodeProgram secured = (env, control) -> program.createShard(SaslNetwork.ofClient(env, security), control);
        return RealNode.start(RealNodeOptions.named("test-client"), secured, new NodeStatus())::close;
    }

    @Override
    public void runFor(Duration duration) {
        pollUntil(duration, () -> false);
    }

    @Override
    public void awaitUntil(String expected, BooleanSupplier condition, Supplier<String> actual) {
        awaitUntil(expected, timeout, condition, actual);
    }

    /** Like {@link #awaitUntil(String, BooleanSupplier, Supplier)}, with a specific time limit. */
    public void awaitUntil(String expected, Duration limit, BooleanSupplier condition, Supplier<String> actual) {
        if (!pollUntil(limit, condition)) {
            throw failure(expected + ", within " + limit.toSeconds() + " s", actual.get());
        }
    }

    private boolean pollUntil(Duration limit, BooleanSupplier condition) {
        requireOpen();
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            nodes.forEach(ProcessNode::checkExit);
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failure("the test waits for the cluster", "its thread was interrupted");
            }
        }
        return true;
    }

    void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed: start a new cluster");
        }
    }

    /** Creates a failure that also describes the node states and the location of the logs. */
    @Override
    public ClusterFailure failure(String expected, String actual) {
        String states = nodes.stream().map(node -> "  " + node + ": " + node.describe() + "\n")
                .collect(Collectors.joining());
        return new ClusterFailure(expected, actual, states + "  the logs are in " + directory, null);
    }

    /**
     * Kills all nodes and waits for them to exit. Logs and data are kept.
     *
     * @throws ClusterFailure if a node has exited unexpectedly
     */
    @Override
    public void close() {
        try {
            nodes.forEach(ProcessNode::checkExit);
        } finally {
            release();
        }
    }

    private void release() {
        isClosed = true;
        nodes.forEach(ProcessNode::release);
        ports.close();
        if (clientLoop != null) {
            clientLoop.close();
            clientLoop = null;
        }
    }
}
