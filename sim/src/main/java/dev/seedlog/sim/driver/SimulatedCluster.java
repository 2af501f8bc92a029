package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.request.RequestReader;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.NodeFactory;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.ClusterOracle;
import dev.seedlog.sim.oracle.EventRate;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.sim.workload.client.OperatedNodes;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.SimFailure;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose time, network and disks are simulated. The nodes run their production code on the test's thread, and
 * only while the test waits. A minute of virtual time takes a fraction of a second, and the same seed always produces
 * the same run.
 *
 * <p>An oracle monitors the cluster throughout and {@linkplain #close verifies it on close}. A test that destroys data
 * on purpose must declare that with {@link #allowDataLoss}, {@link #allowDeleteRecords}, {@link #allowUnavailable} or
 * {@link SimulatedNode#retire}. Each of these methods disables only one check.
 *
 * <p>The nodes' hosts are {@code node-1}, {@code node-2} and so on; a single node is {@code broker}. Brokers listen on
 * port 9092, controllers on 9093. The log directory is {@code /data}.
 */
public final class SimulatedCluster extends AbstractCluster<SimulatedNode> {

    private static final long POLL_NANOS = Duration.ofMillis(5).toNanos();
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(150);
    private static final long RECOVERY_POLL_NANOS = Duration.ofMillis(50).toNanos();

    private final ClusterRun run;
    private final SimWorld world;
    private final ServerCluster servers;
    private final ClusterOracle oracle;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<TopicSpec> initialTopics;
    private final @Nullable SaslCredentials authentication;
    private @Nullable SimNode adminMachine;
    private @Nullable SimulatedClientLoop clientLoop;
    private boolean hasFailed;
    private boolean isClosed;

    /** Describes a simulated cluster. {@link ClusterDriver#simulated} creates it. */
    public static final class Builder extends ClusterBuilder<Builder> {

        private final long seed;
        private final List<Fault> faults = new ArrayList<>();
        private SimOptions options = SimOptions.calm();
        private NodeFactory factory = new SeedlogNodes();
        private @Nullable SaslCredentials authentication;

        Builder(long seed) {
            this.seed = seed;
        }

        /** Sets the latencies and sizes of links, disks and event loops. By default they are fast and steady. */
        public Builder options(SimOptions conditions) {
            options = conditions;
            return this;
        }

        /** Sets the factory that creates a node's program at each start. */
        public Builder nodeFactory(NodeFactory programs) {
            factory = programs;
            return this;
        }

        /** Lets the seed choose the {@link #options}: slow links, fragmented packets, rare paths of the nodes' code. */
        public Builder randomConditions() {
            return options(SimOptions.generated(new SeededRandom(seed).fork("world")));
        }

        /** Makes the cluster's own clients authenticate, as SASL listeners require. */
        public Builder authenticateAs(SaslCredentials user) {
            authentication = user;
            return this;
        }

        /**
         * Adds faults in the words of a plan, such as {@code kill the leader of orders-0 at 5 s for 3 s}. The nemesis
         * injects them within the fault budget, and restarts the nodes. A fault that misses fails the test.
         *
         * @throws IllegalArgumentException if a text is no fault
         */
        public Builder faults(String... texts) {
            Stream.of(texts).map(Fault::parse).forEach(faults::add);
            return this;
        }

        /** Creates hosts with empty disks but starts no nodes, for tests of formatting or startup. */
        public SimulatedCluster build() {
            return new SimulatedCluster(this);
        }

        @Override
        public SimulatedCluster start() {
            return build().start();
        }
    }

    private SimulatedCluster(ClusterRun run, List<TopicSpec> initialTopics, @Nullable SaslCredentials authentication) {
        super(run.plan.topology().nodes());
        this.run = run;
        this.initialTopics = initialTopics;
        this.authentication = authentication;
        world = run.world;
        servers = run.servers;
        oracle = run.oracle;
        servers.nodes().forEach(server -> nodes.add(new SimulatedNode(this, server)));
    }

    private SimulatedCluster(Builder builder) {
        this(runOf(builder), builder.topics(), builder.authentication);
        nodes.forEach(node -> builder.overrides(builder.topology().member(node.id())).forEach(node::config));
        if (commonSetting(builder, "unclean.leader.election.enable").containsValue("true")) {
            allowDataLoss();
        }
    }

    /** Creates the plan's hosts but starts no nodes. The caller starts the workload's clients. */
    public static SimulatedCluster of(Plan plan, NodeFactory factory) {
        return new SimulatedCluster(new ClusterRun(plan, plan.worldOptions(), factory), List.of(), null);
    }

    /** A run without a workload. Its plan only has the settings that the fault budget depends on. */
    private static ClusterRun runOf(Builder builder) {
        SimTopology topology = new SimTopology(builder.topology(), 1, commonSetting(builder, "min.insync.replicas"));
        RunSettings settings = RunSettings.of(commonSetting(builder, RunSettings.FLUSHED_ACKS));
        Plan plan =
                Plan.idle(topology, settings.withFeatures(builder.features()).withWorld(builder.options), builder.seed)
                        .withFaults(builder.faults);
        boolean hasLinkConditions = builder.faults.stream().anyMatch(Fault.LinkCondition.class::isInstance);
        return new ClusterRun(plan, hasLinkConditions ? plan.worldOptions() : builder.options, builder.factory);
    }

    /** A setting with its value if the test gives all nodes the same one; otherwise empty. */
    private static Map<String, String> commonSetting(Builder builder, String name) {
        List<String> values = builder.topology().members().stream()
                .map(member -> Objects.requireNonNullElse(builder.overrides(member).get(name), ""))
                .distinct()
                .toList();
        return values.size() == 1 && !values.contains("") ? Map.of(name, values.get(0)) : Map.of();
    }

    /** Formats and starts the nodes of a cluster that was only {@linkplain Builder#build built}, and waits for them. */
    public SimulatedCluster start() {
        launch();
        nodes.forEach(SimulatedNode::awaitServing);
        initialTopics.forEach(this::createTopic);
        if (!run.plan.faults().isEmpty()) {
            beginFaults();
        }
        return this;
    }

    /** Formats and starts the nodes, but does not wait until they serve. */
    public void launch() {
        nodes.forEach(SimulatedNode::applyConfig);
        simulate(servers::format);
        run.timeline.clear();
        nodes.forEach(SimulatedNode::start);
    }

    /** Schedules the faults of a {@linkplain #launch launched} cluster. The nemesis restarts its nodes from now on. */
    public void beginFaults() {
        run.beginFaults();
    }

    /** Schedules a fault that is not in the plan. The nemesis restarts the nodes from now on. */
    public void inject(Fault.Scheduled fault) {
        run.inject(fault);
    }

    boolean hasNemesis() {
        return run.hasFaults();
    }

    Set<ServerNode> mayExit() {
        return run.mayExit;
    }

    @Override
    public List<SimulatedNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    @Override
    public MetadataImage metadata() {
        return servers.metadata().newest();
    }

    @Override
    public SimulatedNode activeController() {
        awaitUntil("a controller is active", () -> {
            int elected = lastElection().nodeId();
            return elected >= 0 && node(elected).isResponsive() && node(elected).server().isActiveController();
        });
        return node(lastElection().nodeId());
    }

    /** Waits until this broker leads a partition, serves, and has applied its election. */
    @Override
    public void awaitLeader(String topic, int partition, int brokerId) {
        super.awaitLeader(topic, partition, brokerId);
        awaitApplied(node(brokerId), topic, partition);
    }

    @Override
    public SimulatedNode awaitLeaderOtherThan(String topic, int partition, int brokerId) {
        return awaitApplied(node(super.awaitLeaderOtherThan(topic, partition, brokerId).id()), topic, partition);
    }

    private SimulatedNode awaitApplied(SimulatedNode leader, String topic, int partition) {
        Uuid topicId = servers.metadata().topicId(topic);
        awaitUntil(leader + " has applied its election", () -> {
            PartitionImage applied = leader.metadata().topics().partition(topicId, partition);
            return applied != null && applied.leader() == leader.id();
        });
        return leader;
    }

    /** The election of a controller with the highest epoch so far. Its winner may have ended since. */
    public CommittedMetadata.Election lastElection() {
        return servers.metadata().lastElection();
    }

    /** Changes a setting of all nodes, as {@link ClusterNode#config} does. */
    public SimulatedCluster config(String name, @Nullable String value) {
        nodes.forEach(node -> node.config(name, value));
        return this;
    }

    @Override
    public void partition(Collection<? extends ClusterNode> side, Collection<? extends ClusterNode> otherSide) {
        world.network().partition(machines(side), machines(otherSide));

    }

    private static List<SimNode> machines(Collection<? extends ClusterNode> some) {
        return some.stream().map(node -> ((SimulatedNode) node).machine()).toList();
    }

    @Override
    public void heal() {
        world.network().heal();
        note("the network is healed");
    }

    /** The simulation itself, for faults of single links and for rare paths. */
    public SimWorld world() {
        return world;
    }

    /** The nodes as the oracle and the nemesis see them. */
    public ServerCluster servers() {
        return servers;
    }

    /** The nodes as the operators of a workload see them. */
    public OperatedNodes operatedNodes() {
        return run.operated();
    }

    /** The events so far. */
    public Timeline timeline() {
        return run.timeline;
    }

    /** The virtual time since the cluster was built. */
    public long nowNanos() {
        return world.nowNanos();
    }

    /**
     * Starts a client on its own host. It runs until it ends or the cluster is closed.
     *
     * @param host the name of the new host
     * @return the client's process, which can be killed, paused and partitioned
     */
    public SimNode startClient(String host, NodeProgram program) {
        SimNode machine = startPlannedClient(host, program);
        oracle.rate().addUnplanned(machine);
        return machine;
    }

    /** Starts a client of the plan, which must explain the work that it causes. */
    public SimNode startPlannedClient(String host, NodeProgram program) {
        return run.clients.start(host, program);
    }

    @Override
    Runnable runClient(NodeProgram program) {
        if (adminMachine == null) {
            adminMachine = world.node("admin");
            oracle.rate().addUnplanned(adminMachine);
        }
        adminMachine.start(1,
                (env, control) -> program
                        .createShard(authentication == null ? env : SaslNetwork.of(env, authentication), control));
        return adminMachine::kill;
    }

    /** Opens a connection to any listener, from the host {@code client}. */
    @Override
    public WireClient connect(HostPort address) {
        return connect(address, authentication);
    }

    /** Opens a connection, and authenticates unless {@code user} is null. */
    public WireClient connect(HostPort address, @Nullable SaslCredentials user) {
        if (clientLoop == null) {
            clientLoop = new SimulatedClientLoop(this);
        }
        return new WireClient(clientLoop, address, user);
    }

    /**
     * Resets the connections of all {@link WireClient}s to a node. The node then abandons their requests immediately,
     * whereas it cannot distinguish {@link WireClient#close} from a half-close.
     */
    public void resetClientsOf(SimulatedNode node) {
        if (clientLoop != null) {
            world.network().reset(clientLoop.machine(), node.machine());
        }
    }

    /** Sends one request to any listener on a connection of its own, as {@link WireClient#call} does. */
    public <T extends WireMessage> T call(HostPort address, Api api, int version, WireMessage request,
            RequestReader<T> reader) {
        try (WireClient client = connect(address)) {
            return client.call(api, version, request, reader);
        }
    }

    /** The id with which the nodes are formatted. A single node that formats itself chooses another one. */
    public String clusterId() {
        return NodeFactory.CLUSTER_ID;
    }

    /**
     * Creates a stopped node with the id and the settings of a broker, on a new host with an empty disk. It is not one
     * of the {@link #nodes}: it may exit, and need not recover at the end.
     */
    public SimulatedNode addTwinOf(SimulatedNode broker) {
        SimulatedNode twin = new SimulatedNode(this, servers.twinOf(broker.server()));
        broker.server().settings().forEach((name, value) -> twin.config(name, value.replace(
                "//" + broker.host() + ":", "//" + twin.host() + ":")));
        return twin.allowExit();
    }

    /**
     * Declares that stopped nodes will write another metadata log than the cluster's, because they were formatted again
     * or recovered from a copy. Their elections and commits are compared only with each other. They are no longer part
     * of {@link #metadata}, and need not recover at the end.
     */
    public SimulatedCluster allowAnotherHistory(Collection<SimulatedNode> bootstrapNodes) {
        CommittedMetadata history = oracle.newHistory();
        bootstrapNodes.forEach(node -> node.joinHistory(history));
        return this;
    }

    /** Reports the elections, commits and blocked starts of all nodes to an observer. */
    public void observe(QuorumObserver observer) {
        servers.metadata().observe(observer);
    }

    @Override
    public void runFor(Duration duration) {
        long endNanos = nowNanos() + duration.toNanos();
        while (nowNanos() < endNanos) {
            advance(Math.min(POLL_NANOS, endNanos - nowNanos()));
        }
    }

    /** Waits until a condition holds, which is checked every 5 ms of virtual time. */
    @Override
    public void awaitUntil(String expected, BooleanSupplier condition, Supplier<String> actual) {
        if (!poll(TIMEOUT, POLL_NANOS, condition)) {
            throw failure(expected + ", within " + TIMEOUT.toSeconds() + " s", actual.get());
        }
        note("as expected: " + expected);
    }

    private boolean poll(Duration timeout, long everyNanos, BooleanSupplier done) {
        long deadlineNanos = nowNanos() + timeout.toNanos();
        while (!done.getAsBoolean()) {
            if (nowNanos() >= deadlineNanos) {
                return false;
            }
            advance(everyNanos);
        }
        return true;
    }

    /**
     * Waits until a condition holds, which is checked after every event of the simulation. This finds states that last
     * only for microseconds. The condition must be cheap, and must not wait itself.
     */
    public void stepUntil(String expected, BooleanSupplier condition) {
        simulate(() -> {
            if (!world.runUntil(() -> condition.getAsBoolean() || hasUnexpectedExit(), TIMEOUT.toNanos())) {
                throw failure(expected + ", within " + TIMEOUT.toSeconds() + " s", "it did not happen");
            }
        });
    }

    /** Waits as {@link #stepUntil(String, BooleanSupplier)} does, without words for the condition. */
    public void stepUntil(BooleanSupplier condition) {
        stepUntil("the test's condition holds", condition);
    }

    /**
     * Lets time pass, and fails as soon as a condition does not hold.
     *
     * @param expected the condition in words, for the failure message
     * @param actual describes the state that violates it, for the failure message
     */
    public void assertHolds(Duration duration, String expected, BooleanSupplier condition, Supplier<String> actual) {
        long endNanos = nowNanos() + duration.toNanos();
        while (condition.getAsBoolean()) {
            if (nowNanos() >= endNanos) {
                note("as expected for " + duration.toMillis() + " ms: " + expected);
                return;
            }
            advance(POLL_NANOS);
        }
        throw failure(expected + ", for " + duration.toMillis() + " ms", actual.get());
    }

    private void advance(long nanos) {
        simulate(() -> world.runFor(nanos));
    }

    /** Runs the simulation. An exception in any process and an unexpected exit of a node fail the test. */
    private void simulate(Runnable steps) {
        try {
            steps.run();
        } catch (SimFailure thrown) {
            if (thrown.getCause() instanceof OutOfMemoryError error) {
                // All nodes and all parallel runs share the heap, so this process need not be the cause.
                throw error;
            }
            throw failure("no process throws an exception", String.valueOf(thrown.getMessage()), thrown);
        } catch (EventRate.Exceeded thrown) {
            throw failure("no process is in a hot loop", String.valueOf(thrown.getMessage()), thrown);
        }
        nodes.forEach(SimulatedNode::checkExit);
    }

    private boolean hasUnexpectedExit() {
        for (SimulatedNode node : nodes) {
            if (node.hasExitedUnexpectedly()) {
                return true;
            }
        }
        return false;
    }

    /** Adds a line to the latest events, which a {@link ClusterFailure} prints. */
    public void note(String event) {
        run.note(event);
    }

    /**
     * Creates a failure for a test's own expectation, with the seed and the latest events. A cluster that has failed is
     * not verified when it is closed.
     */
    @Override
    public ClusterFailure failure(String expected, String actual) {
        return failure(expected, actual, null);
    }

    private ClusterFailure failure(String expected, String actual, @Nullable Throwable cause) {
        hasFailed = true;
        return new ClusterFailure(expected, actual, run.moment() + run.latestEvents(), cause);
    }

    /**
     * Declares that committed records may be lost from now on, because the test destroys files or forces an unclean
     * election. Records must still not be changed or invented, and the replicas must agree in the end.
     */
    public SimulatedCluster allowDataLoss() {
        oracle.recorder().beyondBudget();
        return this;
    }

    /** Declares that the test removes the oldest records of a topic with DeleteRecords requests. */
    public SimulatedCluster allowDeleteRecords(String topic) {
        oracle.allowDeleteRecords(topic);
        return this;
    }

    /**
     * Declares that the test changes or deletes objects of a topic in the {@linkplain SimWorld#objectStore store}. Its
     * manifests may then lose segments and epochs, and its objects are not audited in the end.
     */
    public SimulatedCluster allowCorruptObjects(String topic) {
        oracle.allowCorruptObjects(topic);
        return this;
    }

    /** Declares that the topic's partitions may still be leaderless, out of sync or corrupt at the end. */
    public SimulatedCluster allowUnavailable(String topic) {
        oracle.allowUnavailable(topic);
        return this;
    }

    /** The oracle, for clients that record their operations in its history. */
    public ClusterOracle oracle() {
        return oracle;
    }

    /**
     * Ends all faults and verifies the cluster. Stopped nodes are started again, unless they are
     * {@linkplain SimulatedNode#retire retired} or were never started. Within 150 virtual seconds every node must
     * serve, and every partition must have a leader and all replicas in sync. Then the logs on all disks are read: no
     * committed record may be missing or changed, and the replicas and their indexes must agree.
     *
     * @throws ClusterFailure if the cluster does not recover, or has broken a guarantee at any time
     */
    @Override
    public void close() {
        boolean isChecked = !isClosed && !hasFailed;
        isClosed = true;
        if (isChecked) {
            SeedResult result = evaluate();
            if (result.verdict().isFailure()) {
                throw new ClusterFailure("the cluster keeps its guarantees, and recovers after the end of all faults",
                        result.verdict().word(), run.moment() + Report.of(result), null);
            }
            if (!result.missedFaults().isEmpty()) {
                throw failure("each fault hits before the test ends", result.missedFaults().toString());
            }
        }
    }

    /** Runs the steps of a test and closes the cluster. Its failures are in the result, and are not thrown. */
    public SeedResult resultOf(Runnable steps) {
        isClosed = true;
        try {
            steps.run();
            return evaluate();
        } catch (ClusterFailure failure) {
            return run.resultAfter(Objects.requireNonNullElse(failure.getCause(), failure));
        } catch (RuntimeException failure) {
            return run.resultAfter(failure);
        }
    }

    private SeedResult evaluate() {
        nodes.forEach(SimulatedNode::checkExit);
        note("all faults end");
        run.endFaults();
        nodes.forEach(SimulatedNode::endFaults);
        simulate(() -> {
            if (oracle.awaitClients()) {
                awaitRecovery();
                oracle.checkLogs(members());
            }
        });
        return run.result();
    }

    private void awaitRecovery() {
        world.nodes().stream().filter(machine -> servers.on(machine).isEmpty()).forEach(SimNode::kill);
        poll(RECOVERY_TIMEOUT, RECOVERY_POLL_NANOS, () -> {
            nodes.forEach(SimulatedNode::startIfNeeded);
            return oracle.hasRecovered(members());
        });
    }

    /** The nodes that must recover. */
    private List<ServerNode> members() {
        return nodes.stream().filter(SimulatedNode::isMember).map(SimulatedNode::server).toList();
    }

}
