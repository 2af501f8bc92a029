package dev.seedlog.testkit;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.quorum.QuorumObserver;
import dev.seedlog.request.RequestReader;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.NodeFactory;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.draw.RunSettings;
import dev.seedlog.sim.draw.SimTopology;
import dev.seedlog.sim.fault.FaultBudget;
import dev.seedlog.sim.oracle.QuorumWatch;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.run.ClusterOracle;
import dev.seedlog.simworld.SimFailure;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.simworld.SimWorld;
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
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose time, network and disks are simulated. The nodes run their production code on the test's thread, and
 * only while the test waits. A minute of virtual time takes a fraction of a second, and equal seeds give equal runs.
 *
 * <p>An oracle watches the cluster from its start and {@linkplain #close judges it at its end}. A test that destroys
 * data on purpose says so, with {@link #allowDataLoss}, {@link #allowDeleteRecords}, {@link #allowUnavailable} or
 * {@link SimulatedNode#retire}. Each of them lifts one check and keeps the others.
 *
 * <p>The nodes' hosts are {@code node-1}, {@code node-2} and so on; a single node is {@code broker}. Brokers listen at
 * port 9092, controllers at 9093. The log directory is {@code /data}.
 */
public final class SimulatedCluster extends AbstractCluster<SimulatedNode> {

    private static final long POLL_NANOS = Duration.ofMillis(5).toNanos();
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(150);
    private static final long RECOVERY_POLL_NANOS = Duration.ofMillis(50).toNanos();
    private static final int MAX_REPORTED_VIOLATIONS = 5;

    private final long seed;
    private final SimWorld world;
    private final ServerCluster servers;
    private final ClusterOracle oracle;
    private final RecentEvents events;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<TopicSpec> initialTopics;
    private final @Nullable SaslCredentials login;
    private @Nullable SimNode adminMachine;
    private @Nullable ClientLoop clientLoop;
    private boolean hasFailed;
    private boolean isClosed;

    /** Describes a simulated cluster. {@link SeedlogCluster#simulated} creates it. */
    public static final class Builder extends ClusterBuilder<Builder> {

        private final long seed;
        private SimOptions options = SimOptions.calm();
        private @Nullable SaslCredentials login;

        Builder(long seed) {
            this.seed = seed;
        }

        /** Sets the latencies and sizes of links, disks and event loops. By default they are fast and steady. */
        public Builder options(SimOptions conditions) {
            options = conditions;
            return this;
        }

        /** Lets the seed choose the {@link #options}: slow links, fragmented packets, rare paths of the nodes' code. */
        public Builder randomConditions() {
            return options(SimOptions.drawn(new SeededRandom(seed).fork("world")));
        }

        /** Makes the cluster's own clients log in, for listeners with SASL. */
        public Builder loginAs(SaslCredentials user) {
            login = user;
            return this;
        }

        /** Creates the machines with empty disks and starts nothing, for a test of formatting or of the start. */
        public SimulatedCluster build() {
            return new SimulatedCluster(this);
        }

        @Override
        public SimulatedCluster start() {
            return build().start();
        }
    }

    private SimulatedCluster(Builder builder) {
        super(builder.topology());
        seed = builder.seed;
        world = new SimWorld(seed, builder.options);
        initialTopics = builder.topics();
        login = builder.login;
        Plan plan = idleRun(builder);
        servers = new ServerCluster(world, new SeedlogNodes(), plan, new Totals());
        oracle = new ClusterOracle(world, servers, new FaultBudget(servers, plan), seed);
        events = new RecentEvents(world::nowNanos);
        servers.metadata().observe(events);
        servers.metadata().whenNewer((before, after) -> ClusterChanges.forEachChange(before, after, events));
        for (ServerNode server : servers.nodes()) {
            SimulatedNode node = new SimulatedNode(this, server);
            builder.overrides(builder.topology().member(server.id())).forEach(node::config);
            nodes.add(node);
        }
        if (commonSetting(builder, "unclean.leader.election.enable").containsValue("true")) {
            allowDataLoss();
        }
    }

    /** A run without workload and faults. It only has the settings that the fault budget depends on. */
    private static Plan idleRun(Builder builder) {
        SimTopology topology = new SimTopology(builder.topology(), 1, commonSetting(builder, "min.insync.replicas"));
        RunSettings settings = RunSettings.of(commonSetting(builder, RunSettings.FLUSHED_ACKS));
        return Plan.idle(topology, settings.withFeatures(builder.features()), builder.seed);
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
        nodes.forEach(SimulatedNode::applyConfig);
        simulate(servers::format);
        nodes.forEach(SimulatedNode::start);
        nodes.forEach(SimulatedNode::awaitServing);
        initialTopics.forEach(this::createTopic);
        return this;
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
        note(side + " are partitioned from " + otherSide);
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

    /** The virtual time since the cluster was built. */
    public long nowNanos() {
        return world.nowNanos();
    }

    /**
     * Starts a client on a machine of its own. It runs until it ends or the cluster is closed.
     *
     * @param host the name of the new machine
     * @return the client's process, which can be killed, paused and partitioned
     */
    public SimNode startClient(String host, NodeProgram program) {
        SimNode machine = world.node(host);
        machine.start(1, program);
        return machine;
    }

    @Override
    Runnable runClient(NodeProgram program) {
        if (adminMachine == null) {
            adminMachine = world.node("admin");
        }
        adminMachine.start(1,
                (env, control) -> program.createShard(login == null ? env : SaslNetwork.of(env, login), control));
        return adminMachine::kill;
    }

    /** Opens a connection to any listener, from the machine {@code client}. */
    @Override
    public WireClient connect(HostPort address) {
        return connect(address, login);
    }

    /** Opens a connection, and logs in unless {@code user} is null. */
    public WireClient connect(HostPort address, @Nullable SaslCredentials user) {
        if (clientLoop == null) {
            clientLoop = new SimulatedClientLoop(world);
        }
        return new WireClient(clientLoop, address, user);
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
     * Creates a stopped node with the id and the settings of a broker, on a new machine with an empty disk. It is not
     * one of the {@link #nodes}: it may exit, and need not recover at the end.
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
    public SimulatedCluster allowAnotherHistory(Collection<SimulatedNode> founders) {
        CommittedMetadata history = new CommittedMetadata();
        new QuorumWatch(history);
        founders.forEach(node -> node.joinHistory(history));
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
        poll(TIMEOUT, POLL_NANOS, expected, condition, actual);
    }

    private void poll(Duration timeout, long everyNanos, String expected, BooleanSupplier done,
            Supplier<String> actual) {
        long deadlineNanos = nowNanos() + timeout.toNanos();
        while (!done.getAsBoolean()) {
            if (nowNanos() >= deadlineNanos) {
                throw failure(expected + ", within " + timeout.toSeconds() + " s", actual.get());
            }
            advance(everyNanos);
        }
        note("as expected: " + expected);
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
            throw failure("no process throws an exception", String.valueOf(thrown.getMessage()), thrown);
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
        events.add(event);
    }

    /**
     * Creates the failure of a test's own expectation, with the seed and the latest events. A cluster that has failed
     * is not judged when it is closed.
     */
    @Override
    public ClusterFailure failure(String expected, String actual) {
        return failure(expected, actual, null);
    }

    private ClusterFailure failure(String expected, String actual, @Nullable Throwable cause) {
        hasFailed = true;
        return new ClusterFailure(expected, actual, events.describe(seed), cause);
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

    /** Declares that the partitions of a topic may stay without a leader, out of sync or damaged in the end. */
    public SimulatedCluster allowUnavailable(String topic) {
        oracle.allowUnavailable(topic);
        return this;
    }

    /** The oracle, for clients that record their operations in its history. */
    public ClusterOracle oracle() {
        return oracle;
    }

    /**
     * Ends all faults and judges the cluster. Stopped nodes are started again, unless they are {@linkplain
     * SimulatedNode#retire retired} or were never started. Within 150 virtual seconds every node must serve, and every
     * partition must have a leader and all replicas in sync. Then the logs on all disks are read: no committed record
     * may be missing or changed, and the replicas and their indexes must agree.
     *
     * @throws ClusterFailure if the cluster does not recover, or has broken a guarantee at any time
     */
    @Override
    public void close() {
        boolean isJudged = !isClosed && !hasFailed;
        isClosed = true;
        if (isJudged) {
            endFaults();
            simulate(oracle::awaitClients);
            awaitRecovery();
            simulate(this::judge);
        }
    }

    private void endFaults() {
        nodes.forEach(SimulatedNode::checkExit);
        note("the test ends, and so do all faults");
        world.faults().setActive(false);
        world.network().heal();
        nodes.forEach(SimulatedNode::endFaults);
    }

    private void awaitRecovery() {
        world.nodes().stream().filter(machine -> servers.on(machine).isEmpty()).forEach(SimNode::kill);
        poll(
                RECOVERY_TIMEOUT,
                RECOVERY_POLL_NANOS,
                "the cluster recovers after the end of all faults",
                () -> {
                    nodes.forEach(SimulatedNode::startIfNeeded);
                    return oracle.unrecovered(members()) == null;
                },
                () -> String.valueOf(oracle.unrecovered(members())));
    }

    /** The nodes that must recover. */
    private List<ServerNode> members() {
        return nodes.stream().filter(SimulatedNode::isMember).map(SimulatedNode::server).toList();
    }

    private void judge() {
        List<Violation> violations = oracle.judge(members());
        if (!violations.isEmpty()) {
            throw failure(
                    "the cluster keeps its guarantees",
                    violations.stream()
                            .limit(MAX_REPORTED_VIOLATIONS)
                            .map(found -> found.kind() + ": " + found.what()
                                    + found.operations().stream()
                                            .map(operation -> "\n          " + operation)
                                            .collect(Collectors.joining()))
                            .collect(Collectors.joining("\n     and: ")));
        }
    }
}
