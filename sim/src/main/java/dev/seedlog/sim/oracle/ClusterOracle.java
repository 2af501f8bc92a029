package dev.seedlog.sim.oracle;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.ShareEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.histories.Extras;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.sim.cluster.CheckpointFiles;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.CorruptFiles;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.fault.FaultBudget;
import dev.seedlog.sim.oracle.deadline.DeadlineWatches;
import dev.seedlog.sim.oracle.deadline.RecordEvents;
import dev.seedlog.sim.oracle.metadata.BalancerWatch;
import dev.seedlog.sim.oracle.metadata.MinIsrWatch;
import dev.seedlog.sim.oracle.metadata.QuorumWatch;
import dev.seedlog.sim.oracle.metadata.ReplicaRemovalWatch;
import dev.seedlog.sim.oracle.replica.FlushWatch;
import dev.seedlog.sim.oracle.replica.ObjectStoreAudit;
import dev.seedlog.sim.oracle.replica.QuietReplicas;
import dev.seedlog.sim.oracle.replica.RecoveryCheck;
import dev.seedlog.sim.oracle.replica.ReplicaWatch;
import dev.seedlog.sim.oracle.replica.SurvivalWatch;
import dev.seedlog.sim.oracle.replica.TierWatch;
import dev.seedlog.sim.oracle.replica.TruncationWatch;
import dev.seedlog.sim.oracle.response.DecisionWatches;
import dev.seedlog.sim.oracle.response.ThrottleWatch;
import dev.seedlog.sim.plan.BalancerGenerator;
import dev.seedlog.sim.plan.OptionalClient;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.workload.Clients;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.plan.ClusterAction;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.WorldObserver;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a simulated cluster by inspecting its internal state. The {@code *Watch} classes monitor logs and metadata
 * throughout the run, and the final checks run after all faults have ended. All violations are recorded in the clients'
 * operation history.
 */
public final class ClusterOracle {

    /** The violation of a cluster that does not recover. */
    public static final String NO_PROGRESS = "no-progress";

    /** The time allowed for background work to finish the batch that it is decompressing. */
    private static final long MAX_BATCH_NANOS = Nanos.ofSeconds(30);

    private final SimWorld world;
    private final ServerCluster cluster;
    private final FaultBudget budget;
    private final Recorder recorder;
    private final QuorumWatch quorum;
    private final ReplicaWatch replicas;
    /** Null unless the plan may exceed the fault budget. */
    private final @Nullable SurvivalWatch survival;
    /** Null for scenarios, which inject faults that are not in a plan. */
    private final @Nullable HarmWatch harm;
    private final FlushWatch flushes;
    private final CheckpointCheck checkpoints;
    private final DecisionWatches decisions;
    private final DeadlineWatches deadlines;
    private final RecoveryCheck recovery;
    private final ObjectStoreAudit store;
    private final EventRate rate;
    private final boolean hasSmallKeyMap;
    /** The watch of each node's latest process, by node name. */
    private final Map<String, LoadWatch> loads = new TreeMap<>();
    /** False for scenarios, which may disable or throttle the log cleaner. */
    private final boolean hasPlannedWorkload;
    private @Nullable ThrottleWatch throttles;
    private @Nullable Clients clients;
    private long settleNanos;
    private boolean mayHaveGaps;
    private Map<TopicPartition, Long> readEnds = Map.of();

    /** Watches a cluster that has not started yet. {@code events} gets the committed records of coordinators. */
    public ClusterOracle(SimWorld world, ServerCluster cluster, FaultBudget budget, Plan plan, WorldObserver events) {
        this.world = world;
        this.cluster = cluster;
        this.budget = budget;
        hasPlannedWorkload = plan.settings().durationNanos() > 0;
        recorder = new Recorder(world::nowNanos, Extras.of("seed", plan.noiseSeed()))
                .withReplicas(plan.topology().replicas()).withTopicIds(cluster.metadata()::topicId)
                .withQuotas(this::hasQuota).withMetadata(cluster.metadata()::newest).withBrokerTimes(this::timeOf);
        budget.beforeExceeded(recorder::beyondBudget);
        quorum = new QuorumWatch(
                cluster.metadata(),
                (broker, partition) -> cluster.broker(broker)
                        .filter(server -> server.directoryOf(partition) == null
                                || CorruptFiles.isCorrupt(server, partition))
                        .isPresent());
        replicas = new ReplicaWatch(world, cluster, recorder);
        survival = plan.settings().beyondBudget() ? replicas.watchSurvival(!plan.hasSafeElections()) : null;
        harm = hasPlannedWorkload ? new HarmWatch(world, cluster, recorder, plan) : null;
        decisions = new DecisionWatches(world, cluster, recorder, replicas);
        deadlines = new DeadlineWatches(world, cluster, recorder, plan, decisions.replay());
        flushes = new FlushWatch(world, cluster, recorder);
        checkpoints = new CheckpointCheck(world, recorder);
        world.observeIo(new TruncationWatch(cluster, recorder));
        replicas.observeHighWatermarks(deadlines::onHighWatermark);
        replicas.observeHighWatermarks(flushes::onHighWatermark);
        replicas.observeHighWatermarks(checkpoints::onHighWatermark);
        replicas.observe(new RecordEvents((node, record) -> {
            decisions.onCommitted(record);
            events.onEvent(node, record);
        }, deadlines));
        decisions.observeMetadata(new ReplicaRemovalWatch(cluster, recorder));
        if (plan.workload().clients(ClusterPlan.class).stream()
                .anyMatch(operator -> operator.actions().contains(ClusterAction.CHANGE_MIN_ISR))) {
            decisions.observeMetadata(new MinIsrWatch(recorder));
        }
        if (BalancerGenerator.isIn(plan.topology())) {
            throttles = new ThrottleWatch(world, recorder);
            decisions.observeMetadata(throttles);
            decisions.observeMetadata(new BalancerWatch(recorder));
        }
        if (OptionalClient.of(plan).contains(OptionalClient.FUZZER)) {
            new MetricsWatch(world, cluster, recorder).scheduleNextScrape();
        }
        if (OptionalClient.of(plan).contains(OptionalClient.RACK)) {
            AssignmentWatch.start(world, cluster.metadata(), recorder);
        }
        if (plan.settings().node().containsKey(FetchSessionWatch.SLOTS)) {
            new FetchSessionWatch(world, cluster, recorder).schedule();
        }
        recovery = new RecoveryCheck(cluster, replicas);
        store = new ObjectStoreAudit(world, cluster, replicas.tiers(), recorder);
        rate = new EventRate(world, plan.workload());
        hasSmallKeyMap = plan.settings().node().containsKey("log.cleaner.dedupe.buffer.size");
        watchNodes();
    }

    private void watchNodes() {
        if (hasPlannedWorkload) {
            cluster.nodes().forEach(server -> new ColdReadWatch(server.node(), recorder).start());
        }
        world.probes().observeLoad(node -> {
            LoadWatch watch = new LoadWatch(node, recorder);
            loads.put(node.name(), watch);
            return watch;
        });
        world.probes().observeFetches(node -> new StarvationWatch(node.name(), cluster.named(node.name())
                .map(server -> Integer.parseInt(server.setting(RunSettings.SHARDS, "1"))).orElse(1), recorder));
    }

    private boolean hasQuota(HostPort broker, String clientId) {
        return cluster.nodes().stream().filter(server -> server.isServing() && server.address().equals(broker))
                .anyMatch(server -> server.metadata().security().quotas()
                        .containsKey(QuotaEntity.of(QuotaEntity.CLIENT_ID, clientId)));
    }

    private Recorder.BrokerTime timeOf(HostPort broker) {
        SimNode node = cluster.nodes().stream().filter(server -> server.address().equals(broker)).findFirst()
                .orElseThrow().node();
        return new Recorder.BrokerTime(node.incarnation(), node.clock().nanoTime());
    }

    private void onCompacted(ServerNode server, LogEvent.Compacted segment) {
        mayHaveGaps |= recorder.mayChangeCleanup(segment.partition().topic());
        replicas.onCompacted(server, segment);
        if (hasSmallKeyMap) {
            SimNode node = server.node();
            long checkpoint = CheckpointFiles.offset(node.disk(), segment.directory(), LogFileNames.CLEANER_OFFSETS,
                    segment.partition());
            rate.onCompacted(node.name() + ":" + node.incarnation() + ":" + segment.topicId() + segment.directory(),
                    checkpoint, segment.firstOffset());
        }
    }

    /** Checks a node's event. Called during the node's event loop iteration. */
    public void onEvent(String node, Event event) {
        mayHaveGaps |= event instanceof RepairEvent.DiscardedRange || event instanceof RepairEvent.SkipsRange;
        cluster.named(node).ifPresent(server -> {
            deadlines.onEvent(server, event);
            flushes.onEvent(server, event);
            if (survival != null) {
                survival.onEvent(server, event);
            }
            if (harm != null) {
                harm.onEvent(server, event);
            }
        });
        if (event instanceof HostEvent.FileChanged file) {
            decisions.onFault(node, file.path());
        } else if (event instanceof HostEvent.ObjectChanged object) {
            tiers().onFault(object.url());
        } else if (event instanceof HostEvent) {
            replicas.onClocks();
        } else if (event instanceof LogEvent.Compacted compacted) {
            cluster.named(node).ifPresent(server -> onCompacted(server, compacted));
        } else if (event instanceof RepairEvent.DeletedExpiredFile deleted) {
            cluster.named(node).ifPresent(server -> replicas.onExpired(server, deleted));
        } else if (event instanceof NodeEvent.ReclaimsLog reclaimed) {
            cluster.named(node).ifPresent(server -> replicas.onReclaiming(server, reclaimed));
        } else if (event instanceof ReplicaEvent.Moved moved) {
            cluster.named(node).ifPresent(server -> replicas.onMoved(server, moved));
        } else if (event instanceof ShareEvent.PartitionLoaded loaded) {
            recorder.shares().loaded(loaded.subject().name(), loaded.partition());
        }
    }

    /** The history, in which clients record their operations and the watches their violations. */
    public Recorder recorder() {
        return recorder;
    }

    /**
     * Sets the clients that use the {@link #recorder}. At the end, their topics are also read by a consumer.
     *
     * @param inFlightNanos how long requests without a waiting client may be in flight
     */
    public void checkClients(Clients recorded, long inFlightNanos) {
        clients = recorded;
        settleNanos = inFlightNanos;
    }

    /** Passes the committed records of all partitions to an observer. */
    public void observeRecords(ReplicaWatch.Observer observer) {
        replicas.observe(observer);
    }

    /** Whether all acknowledged records would survive a power cut of this node. */
    public boolean allowsPowerCut(ServerNode server) {
        return budget.allowsPowerCut(server);
    }

    public TierWatch tiers() {
        return replicas.tiers();
    }

    /** The number of records that share groups have moved to dead-letter topics. */
    public int deadLetters() {
        return replicas.shares().deadLetters();
    }

    /** The check of hot loops. */
    public EventRate rate() {
        return rate;
    }

    /** Allows data loss if a power cut of this node exceeds the fault budget. */
    public void beforePowerCut(ServerNode server) {
        if (!budget.allowsPowerCut(server)) {
            recorder.beyondBudget();
        }
        budget.powerCut(server);
    }

    /** Allows data loss if the loss of this node's disk exceeds the fault budget. */
    public void beforeDiskLoss(ServerNode server) {
        if (!budget.allowsLostDisk(server)) {
            recorder.beyondBudget();
        }
        budget.diskLost(server);
    }

    /** Call before a fault is injected that is not in the plan. */
    public void beforeUnplannedFault() {
        if (harm != null) {
            harm.onDisturbed();
        }
    }

    /** Allows the loss of the metadata from an offset on. The records of the partitions must still survive. */
    public void beforeQuorumRecovery(long endOffset) {
        quorum.forget();
        decisions.beforeQuorumRecovery(endOffset);
        cluster.metadata().rewindTo(endOffset);
    }

    /** Allows some nodes to write another metadata log. Returns the observer that compares them with each other. */
    public CommittedMetadata newHistory() {
        CommittedMetadata history = new CommittedMetadata();
        decisions.beforeAnotherHistory(history);
        new QuorumWatch(history);
        return history;
    }

    /** Allows the logs of a topic to advance their start by requests that are not in the history. */
    public void allowDeleteRecords(String topic) {
        replicas.allowDeleteRecords(topic);
    }

    /** Allows the manifests of a topic to be rebuilt, and its objects to be corrupt or left over at the end. */
    public void allowCorruptObjects(String topic) {
        tiers().allowCorruptObjects(topic);
    }

    /** Exempts the partitions of a topic from recovery, and so from the comparison of their replicas at the end. */
    public void allowUnavailable(String topic) {
        recovery.allowUnavailable(topic);
    }

    /**
     * Runs the world until the recorded clients have all their results, and their topics were read to the end.
     *
     * @return false if that does not happen, which is a violation
     */
    public boolean awaitClients() {
        checkpoints.onFaultsEnded();
        if (clients == null) {
            return true;
        }
        ConvergenceCheck check = new ConvergenceCheck(world, cluster, recorder, clients, recovery);
        String problem = check.problem(settleNanos, harm == null ? () -> {} : harm::onRecovered);
        readEnds = check.ends();
        if (problem != null) {
            RecoveryCheck.Obstacle obstacle = recovery.unrecovered(cluster.nodes());
            stuck(obstacle == null ? check.unread() : obstacle.scope(),
                    problem + (obstacle == null ? "" : "; " + obstacle.what()));
        } else if (throttles != null) {
            throttles.checkNoneIsLeft(cluster.metadata().newest());
        }
        return problem == null;
    }

    private void stuck(Scope scope, String what) {
        recorder.broken(NO_PROGRESS, scope, "after all faults had ended: " + what);
    }

    /** Whether these nodes serve, and their partitions have a leader and all replicas in sync. */
    public boolean hasRecovered(List<ServerNode> members) {
        return recovery.unrecovered(members) == null;
    }

    /** Checks the logs of the nodes that must have recovered by now. */
    public void checkLogs(List<ServerNode> members) {
        RecoveryCheck.Obstacle obstacle = recovery.unrecovered(members);
        if (obstacle != null) {
            stuck(obstacle.scope(), obstacle.what());
        }
        recovery.compareReplicas(members, new QuietReplicas(cluster, replicas, readEnds, recorder));
        if (obstacle == null) {
            replicas.checkMarkers();
            replicas.recordLogStarts();
            if (!readEnds.isEmpty() && !recorder.isBeyondBudget()) {
                replicas.shares().checkDeadLetters();
            }
            store.check(recovery.recovering(members));
            members.forEach(this::checkNativeMemory);
            members.forEach(this::checkRetainedMemory);
            if (hasPlannedWorkload) {
                members.forEach(new CleanerCheck(world, recorder)::check);
                replicas.checkBacklogs();
                members.forEach(checkpoints::check);
            }
        }
    }

    private void checkNativeMemory(ServerNode server) {
        if (!world.runUntil(() -> server.node().total(NodeTotal.NATIVE_CODECS) == 0, MAX_BATCH_NANOS)) {
            recorder.broken("memory-leaked", Scope.of(Subject.node(server.node().name())),
                    server.node() + " still reserves native codec memory after all clients have stopped");
        }
    }

    /** Eviction cannot free retained memory, so a leak would eventually block its user forever. */
    private void checkRetainedMemory(ServerNode server) {
        LoadWatch load = loads.get(server.node().name());
        if (load != null && !world.runUntil(() -> load.retainedBytes() <= 0, MAX_BATCH_NANOS)) {
            recorder.broken("memory-leaked", Scope.of(Subject.node(server.node().name())), server.node()
                    + " still retains " + load.retainedBytes() + " bytes after all clients have stopped");
        }
    }

    /** Ends the history and checks it. Returns all violations since the start. */
    public List<Violation> violations() {
        if (!mayHaveGaps && world.probes().count("replica.gap") > 0) {
            recorder.broken("replica-gap", Scope.CLUSTER,
                    "a follower appended after a gap in a log that was never compacted");
        }
        if (harm != null) {
            harm.checkClients();
        }
        recorder.finish();
        return Violation.findIn(recorder.ops(), recorder.situations());
    }
}
