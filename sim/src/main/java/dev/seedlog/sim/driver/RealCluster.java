package dev.seedlog.sim.driver;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.real.NodeStatus;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.live.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in the test's JVM, on real sockets and files. Any Kafka client can use it:
 *
 * <pre>{@code
 * try (var cluster = ClusterDriver.real().brokers(3).topic("orders", 6, 3).start()) {
 *     var service = OrderService.start(cluster.bootstrapServers());
 *     cluster.leaderOf("orders", 0).kill();
 *     cluster.awaitUntil(service::hasShippedAll);
 * }
 * }</pre>
 *
 * <p>Each node has its own threads, free ports on {@code localhost} and a temporary directory. Clusters share nothing,
 * so tests can run in parallel. The JVM needs the option {@code --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED}.
 *
 * <p>The test may set {@code listeners}, for example for TLS or SASL. The cluster replaces each port 0 with a free
 * port, and {@link #bootstrapServers} returns the first listener's addresses. {@link #createTopic} and
 * {@link #coordinatorOf} send requests to that listener, so they only work if its protocol is PLAINTEXT, or with
 * {@link Builder#decorateClients}.
 */
public final class RealCluster extends AbstractCluster<RealClusterNode> {

    private static final long POLL_MS = 2;

    private final Topology topology;
    private final ClusterFeatures features;
    private final Decorator decorator;
    private final UnaryOperator<ShardEnv> clientDecorator;
    private final String clusterId = newClusterId();
    private final Path directory;
    private final ReservedPorts ports = new ReservedPorts();
    private final Quorum quorum = new Quorum();
    private final List<RealClusterNode> nodes = new ArrayList<>();
    private final Map<Integer, Integer> nodeIdsByPort = new ConcurrentHashMap<>();
    private final Set<Link> cutLinks = ConcurrentHashMap.newKeySet();
    private @Nullable RealClientLoop clientLoop;
    private boolean hasFailed;
    private boolean isClosed;

    /** Describes a real cluster. {@link ClusterDriver#real} creates it. */
    public static final class Builder extends ClusterBuilder<Builder> {

        private Decorator decorator = (cluster, node, program) -> program;
        private UnaryOperator<ShardEnv> clientDecorator = env -> env;

        Builder() {
        }

        /** Wraps each node's program whenever the node starts. */
        public Builder decorate(Decorator wrapper) {
            decorator = wrapper;
            return this;
        }

        /** Wraps the environment of all the cluster's own clients, for example to authenticate them with SASL. */
        public Builder decorateClients(UnaryOperator<ShardEnv> wrapper) {
            clientDecorator = wrapper;
            return this;
        }

        @Override
        public RealCluster start() {
            AgronaAccess.verify();
            RealCluster cluster = new RealCluster(this);
            try {
                cluster.start(this);
                return cluster;
            } catch (RuntimeException | Error e) {
                cluster.release();
                throw e;
            }
        }
    }

    /** Wraps a node's program, to observe the node or to inject faults. */
    @FunctionalInterface
    public interface Decorator {

        /** Returns the program to run. The cluster may still be starting. */
        NodeProgram wrap(RealCluster cluster, RealClusterNode node, NodeProgram program);
    }

    /** The connections between two nodes, in both directions. */
    private record Link(int lowerId, int higherId) {

        static Link between(int oneId, int otherId) {
            return new Link(Math.min(oneId, otherId), Math.max(oneId, otherId));
        }
    }

    private RealCluster(Builder builder) {
        super(builder.topology());
        topology = builder.topology();
        features = builder.features();
        decorator = builder.decorator;
        clientDecorator = builder.clientDecorator;
        try {
            directory = Files.createTempDirectory("seedlog-cluster-");
        } catch (IOException e) {
            throw new UncheckedIOException("failed to create the cluster directory; check java.io.tmpdir", e);
        }
    }

    static String newClusterId() {
        UUID random = UUID.randomUUID();
        return new Uuid(random.getMostSignificantBits(), random.getLeastSignificantBits()).toString();
    }

    private void start(Builder builder) {
        for (Topology.Member member : topology.members()) {
            RealClusterNode node = new RealClusterNode(this, member, directory.resolve("node-" + member.id()));
            builder.overrides(member).forEach(node::config);
            nodes.add(node);
        }
        FormatOptions format = new FormatOptions(clusterId,
                topology.hasDynamicVoters() ? InitialVoters.STANDALONE : InitialVoters.NONE, false, features,
                List.of());
        for (Topology.Member member : topology.members()) {
            if (topology.needsFormat(member)) {
                node(member.id()).format(format);
            }
        }
        nodes.forEach(RealClusterNode::start);
        nodes.forEach(RealClusterNode::awaitServing);
        builder.topics().forEach(this::createTopic);
    }

    /** The id that the cluster reports to clients. Each cluster has its own. */
    public String clusterId() {
        return clusterId;
    }

    @Override
    public List<RealClusterNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    @Override
    public MetadataImage metadata() {
        return quorum.newest();
    }

    @Override
    public RealClusterNode activeController() {
        awaitUntil("a controller is active", () -> {
            int elected = quorum.lastElectedId();
            return elected >= 0 && node(elected).isResponsive()
                    && node(elected).metric(ServerNode.IS_ACTIVE_CONTROLLER) == 1;
        });
        return node(quorum.lastElectedId());
    }

    /**
     * Partitions the network between two sets of nodes, in both directions, until {@link #heal}. Clients still reach
     * all nodes. Requests across the partition get no response, and their connections are reset when it heals.
     */
    @Override
    public void partition(Collection<? extends ClusterNode> side, Collection<? extends ClusterNode> otherSide) {
        for (ClusterNode one : side) {
            for (ClusterNode other : otherSide) {
                if (one.id() != other.id()) {
                    cutLinks.add(Link.between(one.id(), other.id()));
                }
            }
        }
    }

    @Override
    public void heal() {
        cutLinks.clear();
    }

    /** @throws ClusterFailure once, if any nodes have exited although the test has not allowed that */
    public void checkExits() {
        List<ClusterFailure> failures = new ArrayList<>();
        for (RealClusterNode node : nodes) {
            try {
                node.checkExit();
            } catch (ClusterFailure e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            // Each failure describes all nodes.
            throw failures.get(0);
        }
    }

    /** Heals the network, resumes or starts every node, and waits until all nodes are serving. */
    public void recover() {
        heal();
        for (RealClusterNode node : nodes) {
            // A broker that a test has unregistered only registers again when it restarts.
            if (node.isRunning() && (!node.isBroker() || metadata().cluster().broker(node.id()) != null)) {
                node.resume();
            } else {
                node.kill().start();
            }
        }
        awaitServing();
    }

    void heal(int nodeId) {
        cutLinks.removeIf(link -> link.lowerId() == nodeId || link.higherId() == nodeId);
    }

    /** Whether a partition separates a node from the node at an address; from any thread. */
    boolean isCutOff(int nodeId, HostPort address) {
        if (cutLinks.isEmpty()) {
            return false;
        }
        Integer otherId = nodeIdsByPort.get(address.port());
        return otherId != null && cutLinks.contains(Link.between(nodeId, otherId));
    }

    /** Notes the port of a node's listener, and returns it. Port 0 stands for a free one. */
    int assignPort(int nodeId, int wanted) {
        int port = wanted == 0 ? ports.next() : wanted;
        nodeIdsByPort.put(port, nodeId);
        return port;
    }

    /** The settings that give a node its place in this cluster. */
    Map<String, String> settingsOf(Topology.Member member) {
        return topology.settings(member, each -> node(each.id()).listeners());
    }

    MetadataImage appliedBy(int nodeId) {
        return quorum.applied.getOrDefault(nodeId, MetadataImage.EMPTY);
    }

    Decorator decorator() {
        return decorator;
    }

    QuorumObserver observer() {
        return quorum;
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
        return startClient(program)::close;
    }

    /** Runs a client on its own event loop, which the caller must close. */
    public RealNode startClient(NodeProgram program) {
        return RealNode.start(RealNodeOptions.named("test-client"),
                program.wrappedBy((env, control) -> program.createShard(clientDecorator.apply(env), control)),
                new NodeStatus());
    }

    @Override
    public void runFor(Duration duration) {
        long endNanos = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - endNanos < 0) {
            advance();
        }
    }

    /** Waits until a condition holds, which is checked every 2 ms. */
    @Override
    public void awaitUntil(String expected, BooleanSupplier condition, Supplier<String> actual) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw failure(expected + ", within " + TIMEOUT.toSeconds() + " s", actual.get());
            }
            advance();
        }
    }

    /** Rejects the use of a closed cluster: a node would leak its threads and files, and a wait would time out. */
    void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed and its data is deleted: start a new cluster");
        }
    }

    private void advance() {
        requireOpen();
        try {
            Thread.sleep(POLL_MS);
        } catch (InterruptedException e) {
            throw interrupted();
        }
        checkExits();
    }

    /** Restores the interrupt of the test's thread, and creates the failure that ends the test. */
    ClusterFailure interrupted() {
        Thread.currentThread().interrupt();
        return failure("the test waits for the cluster", "its thread was interrupted");
    }

    @Override
    ClusterFailure failure(String expected, String actual) {
        hasFailed = true;
        String states = nodes.stream()
                .map(node -> "  " + node + ": " + node.describe())
                .collect(Collectors.joining("\n"));
        return new ClusterFailure(expected, actual, states, null);
    }

    /**
     * Kills all nodes, waits for their threads, and deletes their data. Starting a node or waiting then throws an
     * {@link IllegalStateException}.
     *
     * @throws ClusterFailure if a node has exited although the test has not allowed that
     */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        try {
            if (!hasFailed) {
                checkExits();
            }
        } finally {
            release();
        }
    }

    private void release() {
        isClosed = true;
        // A test that has timed out is interrupted, and must still wait for the nodes to close their files.
        boolean wasInterrupted = Thread.interrupted();
        if (clientLoop != null) {
            clientLoop.close();
        }
        nodes.forEach(RealClusterNode::kill);
        ports.close();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to delete the cluster's directory " + directory, e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Passes the latest metadata and quorum election from the node threads to the test thread. */
    private static final class Quorum implements QuorumObserver {

        private final Map<Integer, MetadataImage> applied = new ConcurrentHashMap<>();
        private MetadataImage newest = MetadataImage.EMPTY;
        private long newestOffset = -1;
        private int lastEpoch = -1;
        private int lastElectedId = -1;

        @Override
        public synchronized void leads(int nodeId, int epoch) {
            if (epoch > lastEpoch) {
                lastEpoch = epoch;
                lastElectedId = nodeId;
            }
        }

        @Override
        public synchronized void follows(int nodeId, long appliedOffset, MetadataImage image) {
            applied.put(nodeId, image);
            if (appliedOffset > newestOffset) {
                newestOffset = appliedOffset;
                newest = image;
            }
        }

        synchronized MetadataImage newest() {
            return newest;
        }

        synchronized int lastElectedId() {
            return lastElectedId;
        }
    }
}
