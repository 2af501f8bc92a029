package dev.seedlog.sim.plan;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.sim.workload.fuzz.FuzzProgram;
import dev.seedlog.sim.workload.hostile.StateFlood;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.sim.workload.security.PluginProgram;
import dev.seedlog.sim.workload.stubborn.StubbornProgram;
import dev.seedlog.simworld.engine.SimOptions;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Generates a plan from a seed. Each seed disables a random subset of features and faults, so that the remaining ones
 * are exercised more heavily (swarm testing). The seed's {@link Focus} sets the probabilities.
 */
public final class PlanGenerator {

    static final String SNAPSHOT_BYTES = "metadata.log.max.record.bytes.between.snapshots";

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final int DEFAULT_OPEN_FILES = 16_384;
    private static final int MAX_FEW_FILES = 60;
    private static final int SMALL_REPLICA_FETCH_RUNS = 6;

    private static final int DEFAULT_COMPARISON_TIMEOUT_RUNS = 4;
    private static final int KAFKA_PERCENT = 50;
    /** In one of so many suitable static quorums, the nodes format themselves. */
    private static final int AUTO_FORMATTED_RUNS = 4;

    private final Focus focus;
    private final RandomSource random;

    private PlanGenerator(Focus focus, RandomSource random) {
        this.focus = focus;
        this.random = random;
    }

    /** Half of the runs with a hostile client have a memory budget and deadlines that it reaches. */
    private static void generateMemory(RandomSource random, int shards, Map<String, String> node) {
        if (random.nextInt(2) == 0) {
            node.put("socket.request.max.bytes", "400000");
            node.put("queued.max.request.bytes", String.valueOf(shards * (500_000 + random.nextInt(500_000))));
            for (String deadline : List.of("authentication", "request.receive", "response.send")) {
                node.put("seedlog." + deadline + ".timeout.ms", String.valueOf(3_000 + random.nextInt(10_000)));
            }
        }
    }

    /** Generates the plan for a seed. The same value becomes the plan's noise seed. */
    public static Plan generate(long seed) {
        return generate(seed, Focus.of(seed));
    }

    /** Generates the plan that a seed has with the given focus. */
    public static Plan generate(long seed, Focus focus) {
        SeededRandom root = new SeededRandom(seed);
        PlanGenerator generator = new PlanGenerator(focus, root.fork("swarm"));
        SimOptions world = SimOptions.generated(root.fork("world"));
        int shards = focus.pick(Choice.SHARDS, root.fork("shards"));
        SimTopology topology = BalancerGenerator
                .applyTo(SimTopology.generate(focus, root.fork("topology")), focus, root.fork("balancer"))
                .generateVoters(focus, root.fork("voters")).generateRacks(focus, root.fork("racks"))
                .generateRoles(focus, root.fork("roles"));
        long durationNanos = SECOND * focus.pick(Choice.SECONDS, generator.random);
        RunSettings settings = new RunSettings(generator.nodeSettings(shards, root.fork("open files")),
                ClusterFeatures.LATEST, world, durationNanos, false, List.of());
        settings = settings.withFeatures(
                FeatureGenerator.generate(focus, root.fork("features"), root.fork("versions"), topology, settings));
        FaultMix mix = OperatorPlanGenerator.faults(root.fork("disks of voters"), generator.faults(world), topology);
        Plan plan = BudgetGenerator.generate(focus, root.fork("budget"), Plan.idle(topology, settings, seed), mix);
        plan = plan.withSettings(generator.generateTuning(root, plan, mix, shards));
        if (focus.includes(Choice.SHORT_TIMEOUTS, root.fork("short timeouts"))) {
            plan = shortenTimeouts(plan, root.fork("replica lag"));
        }
        plan = GroupProtocolGenerator.applyTo(plan.withWorkload(generator.generateWorkload(root, plan)), focus,
                root.fork("group protocols"));
        RandomSource tiers = root.fork("tiers");
        if (focus.includes(Choice.TIERING, tiers)) {
            plan = TierGenerator.applyTo(plan, tiers);
            mix = TierGenerator.addFaults(mix, root.fork("faults of the store"));
        } else if (!topology.isSole() && !BalancerGenerator.isIn(topology)
                && focus.includes(Choice.KAFKA_NODES, root.fork("dialects"))) {
            plan = plan.withTopology(plan.topology().withKafkaPercent(KAFKA_PERCENT));
        }
        plan = ShareWorkloadGenerator.applyTo(plan, focus, root.fork("queues"), root.fork("strict queues"));
        plan = GroupProtocolGenerator.addRackClient(LimitGenerator.applyTo(plan, focus, root),
                root.fork("rack client"));
        mix = addLateIsrExpansions(root.fork("late ISR expansions"), plan.topology(), mix);
        boolean keepsComparisonTimeout = root.fork("comparison timeout").nextInt(DEFAULT_COMPARISON_TIMEOUT_RUNS) == 0;
        if (!keepsComparisonTimeout && toleratesDoublePowerCuts(plan)) {
            plan = plan.withSettings(plan.settings().with(Map.of(RunSettings.LOG_COMPARISON_TIMEOUT, "3600000")));
            mix = mix.with(FaultKind.FAILOVER_CHAIN, 8 * SECOND);
        } else if (!keepsComparisonTimeout && mayAwaitAllLogEnds(plan) && plan.settings().flushedAcks()
                && mix.mean(FaultKind.BIT_ROT) > 0) {
            // A replica whose corrupt log end was cut after a power failure must not lead without the other replicas.
            plan = plan.withSettings(plan.settings().with(Map.of(RunSettings.LOG_COMPARISON_TIMEOUT, "3600000")));
        }
        plan = plan.withFaults(PossibleFaults.of(plan,
                new FaultGenerator(root.fork("faults"), mix, FaultTargets.of(plan)).generate(durationNanos)));
        plan = TierGenerator.addStaleLeader(plan, root.fork("stale leader"));
        if (focus.includes(Choice.DISASTERS, root.fork("disasters"))) {
            plan = DisasterGenerator.addLostQuorum(plan, root.fork("lost quorum"));
            plan = DisasterGenerator.addCorruptPartition(plan, root.fork("partition corruption"));
        }
        plan = addAutoFormatting(plan, root.fork("auto formatting"));
        plan = WindowGenerator.addTo(plan, focus, root.fork("windows"));
        plan = BalancerGenerator.addLargeLogs(plan, root.fork("large logs"));
        if (focus.includes(Choice.FAULT_FREE, root.fork("fault free"))) {
            plan = plan.withFaults(List.of());
        }
        plan = OperatorPlanGenerator.addMinIsrChanges(plan, root.fork("min ISR changes"));
        return root.fork("unset replication").nextInt(2) == 0 ? plan.withTopology(plan.topology().withUnsetDefaults())
                : plan;
    }

    private static Plan shortenTimeouts(Plan plan, RandomSource random) {
        SimTopology topology = plan.topology().withReplication("replica.socket.timeout.ms", null)
                .withReplication("replica.lag.time.max.ms", String.valueOf(1_500 + random.nextInt(3_000)))
                .withReplication("replica.fetch.wait.max.ms", "700");
        return plan.withSettings(plan.settings().with(RunSettings.SHORT_TIMEOUTS))
                .withTopology(topology.replicas() > 1 ? topology : plan.topology());
    }

    /**
     * Lets static voters start with empty volumes, as in containers, so that they must ask each other whether the
     * cluster is new. A late voter does not vote until it has caught up, so no other voter's log may be corrupted.
     */
    private static Plan addAutoFormatting(Plan plan, RandomSource random) {
        SimTopology topology = plan.topology();
        boolean isSuitable = topology.nodes().controllers().size() > 1 && !topology.changingVoters()
                && !topology.isMixed() && !plan.has(FaultKind.BIT_ROT)
                && plan.settings().features().equals(ClusterFeatures.LATEST);
        return isSuitable && random.nextInt(AUTO_FORMATTED_RUNS) == 0
                ? plan.withSettings(plan.settings().with(Map.of(Plan.CLUSTER_ID, "the-simulated-cluster"))) : plan;
    }

    /**
     * The fault needs three replicas, so that records are committed while a follower is out of sync. Mixed clusters are
     * excluded, because Kafka accepts a delayed copy of an ISR expansion that it has rejected.
     */
    private static FaultMix addLateIsrExpansions(RandomSource random, SimTopology topology, FaultMix mix) {
        return topology.replicas() > 2 && !topology.isMixed() && random.nextInt(4) > 0
                ? mix.with(FaultKind.LATE_ISR_EXPANSION, SECOND * (6 + random.nextInt(10))) : mix;
    }

    private static boolean mayAwaitAllLogEnds(Plan plan) {
        return plan.topology().replicas() > 1 && !plan.topology().isMixed() && !plan.settings().beyondBudget();
    }

    private static boolean toleratesDoublePowerCuts(Plan plan) {
        return mayAwaitAllLogEnds(plan) && plan.topology().replicas() > 2 && !plan.settings().flushedAcks();
    }

    /** Adds the configurations that the fault budget does not depend on. */
    private RunSettings generateTuning(RandomSource root, Plan plan, FaultMix mix, int shards) {
        Map<String, String> node = new TreeMap<>(plan.settings().node());
        RandomSource quorum = root.fork("quorum");
        node.put("controller.quorum.retry.backoff.ms", String.valueOf(20 * (1 + 4 * quorum.nextInt(3))));
        if (quorum.nextInt(3) == 0) {
            // With one batch per fetch, the logs of the voters differ more often.
            node.put("controller.quorum.fetch.max.bytes", "1");
        }
        if (root.fork("small replica fetches").nextInt(SMALL_REPLICA_FETCH_RUNS) == 0) {
            // With one batch per response, partitions compete whenever a follower catches up.
            node.put("replica.fetch.response.max.bytes", "1");
        }
        generateRareSettings(root.fork("rare settings"), node);
        if (!focus.includes(Choice.IDLE_WORK, root.fork("idle work"))) {
            node.put("metadata.max.idle.interval.ms", "0");
            node.put("seedlog.scrub.pause.ms", "20000");
        }
        String statePartitions = String.valueOf(focus.pick(Choice.STATE_PARTITIONS, root.fork("state partitions")));
        node.put("transaction.state.log.num.partitions", statePartitions);
        node.put("share.coordinator.state.topic.num.partitions", statePartitions);
        if (mix.mean(FaultKind.BIT_ROT) > 0 || mix.mean(FaultKind.MISDIRECTED_WRITE) > 0) {
            generateForCorruption(root.fork("damage"), node);
        }
        generateSnapshots(root.fork("snapshots"), node);
        if (focus.includes(Choice.AUTHORIZER, root.fork("authorizer"))) {
            // Nodes and other clients do not authenticate, and have all permissions.
            node.put(RunSettings.AUTHORIZER, "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            node.put("super.users", "User:ANONYMOUS;User:node");
            generateMemory(root.fork("memory"), shards, node);
            StateFlood.configure(node);
            PluginProgram.configure(root.fork("plugins"), node);
            FuzzProgram.configure(root.fork("fuzzer"), shards, node);
            if (node.containsKey(FuzzProgram.CONNECTION_LIMIT)
                    || InterBrokerAuthentication.usesOAuth(plan.topology())) {
                // With a principal builder, OAuth tokens are verified by Kafka's own classes, which are not simulated.
                node.remove(PluginProgram.PRINCIPAL_BUILDER);
            }
        }
        generateDeleteRetention(root.fork("delete retention"), node);
        RandomSource moves = root.fork("throttled moves");
        if (plan.settings().logDirs().size() > 1 && moves.nextInt(2) == 0) {
            // Throttle log directory moves so that they overlap with elections and truncations.
            node.put("replica.alter.log.dirs.io.max.bytes.per.second", String.valueOf(100 + moves.nextInt(1_000)));
        }
        generateTurnBudget(root.fork("turn budget"), node);
        generateFsyncTimeout(root.fork("fsync timeout"), node);
        if (focus.includes(Choice.QUOTAS, root.fork("quotas"))) {
            // With two windows, clients accumulate the unused quota of a second.
            node.put(RunSettings.QUOTA_WINDOWS, "2");
        }
        if (focus.includes(Choice.STUBBORN_CLIENTS, root.fork("stubborn clients"))) {
            node.put(StubbornProgram.ABORT_INTERVAL_MS, "1000");
        }
        return plan.settings().with(node);
    }

    /** Only batches below the checkpointed recovery point are corrupted, and often only the scrubber reads them. */
    private static void generateForCorruption(RandomSource random, Map<String, String> node) {
        node.put("log.flush.offset.checkpoint.interval.ms", "2000");
        node.put("log.initial.task.delay.ms", "100");
        if (random.nextInt(4) > 0) {
            node.put("seedlog.scrub.pause.ms", "1000");
        }
    }

    private WorkloadPlan generateWorkload(RandomSource root, Plan plan) {
        SimTopology topology = plan.topology();
        long durationNanos = plan.settings().durationNanos();
        int batches = focus.pick(Choice.BATCHES, root.fork("batches"));
        WorkloadPlan work = new WorkloadGenerator(focus, root.fork("work"), durationNanos, batches, "").generate();
        ClusterPlan operator = OperatorPlanGenerator.generate(focus, root.fork("cluster"), topology, plan.settings());
        if (operator != null) {
            work = work.withOperators(List.of(operator));
        }
        RandomSource transactions = root.fork("transactions");
        if (focus.includes(Choice.TRANSACTIONS, transactions)) {
            work = work.plus(new TransactionGenerator(transactions, durationNanos, "").generateWithDeletions());
        }
        return topology.racks() > 0 ? work.inRacks(root.fork("racks of clients"), topology.racks()) : work;
    }

    /** Most runs with metadata snapshots keep only the latest snapshot, so a lagging node must fetch it. */
    private void generateSnapshots(RandomSource random, Map<String, String> node) {
        if (focus.includes(Choice.SNAPSHOTS, random)) {
            node.put(SNAPSHOT_BYTES, String.valueOf(500 + random.nextInt(4_000)));
            node.put("metadata.log.segment.ms", String.valueOf(2_000 + random.nextInt(15_000)));
            node.put("metadata.max.retention.bytes", random.nextInt(4) == 0 ? "20000" : "0");
        }
    }

    /**
     * In a quarter of the runs, limits the work per event loop iteration so much that ordinary batches take several
     * iterations.
     */
    private static void generateTurnBudget(RandomSource random, Map<String, String> node) {
        if (random.nextInt(4) == 0) {
            node.put("seedlog.event.loop.max.work", String.valueOf(300 + random.nextInt(2_000)));
        }
    }

    /** In half of the runs, a stuck disk can outlast the fsync timeout. */
    private static void generateFsyncTimeout(RandomSource random, Map<String, String> node) {
        if (random.nextInt(2) == 0) {
            node.put("seedlog.fsync.timeout.ms", String.valueOf(1_000 + random.nextInt(2_000)));
        }
    }

    /**
     * Lets tombstones and markers expire within a run, and in some runs rolls the coordinators' logs so that they are
     * compacted.
     */
    private static void generateDeleteRetention(RandomSource random, Map<String, String> node) {
        if (random.nextInt(3) > 0) {
            node.put("log.cleaner.delete.retention.ms", String.valueOf(1_000 * random.nextInt(10)));
        }
        if (random.nextInt(4) == 0) {
            node.put("log.roll.ms", "10000");
        }
    }

    /** Randomizes settings that most runs leave at their defaults. */
    private static void generateRareSettings(RandomSource random, Map<String, String> node) {
        // No-op records in an idle cluster cost every run a tenth more events.
        node.put("metadata.max.idle.interval.ms", random.nextInt(4) == 0 ? "500" : "0");
        if (random.nextInt(8) == 0) {
            node.put("controller.quorum.append.linger.ms", "25");
        }
        if (random.nextInt(4) == 0) {
            node.put("controller.quorum.fetch.snapshot.max.bytes", "500");
        }
        if (random.nextInt(4) == 0) {
            node.put("offsets.topic.compression.codec", String.valueOf(random.nextInt(5)));
            node.put("offsets.load.buffer.size", "100");
        }
        if (random.nextInt(4) == 0) {
            node.put("log.flush.offset.checkpoint.interval.ms", String.valueOf(1_000 * random.nextInt(10)));
            node.put("log.flush.start.offset.checkpoint.interval.ms", String.valueOf(1_000 * random.nextInt(10)));
        }
        if (random.nextInt(4) == 0) {
            node.put("queued.max.requests", "1");
        }
        // The scrubber may be the only reader of a corrupt batch. Scrubbing adds simulation events, so most runs scrub
        // infrequently.
        node.put("seedlog.scrub.pause.ms", random.nextInt(4) == 0 ? "2000" : "20000");
        node.put("seedlog.directory.epoch.interval.ms", random.nextInt(2) == 0 ? "3000" : "60000");
        // The logs of a run are far smaller than the default.
        RandomSource quarantine = random.fork("set-aside limit");
        if (quarantine.nextInt(2) == 0) {
            node.put("seedlog.quarantine.max.bytes", String.valueOf(500 * quarantine.nextInt(3)));
        }
    }

    private Map<String, String> nodeSettings(int shards, RandomSource files) {
        int openFiles =
                focus.includes(Choice.MANY_OPEN_FILES, files) ? DEFAULT_OPEN_FILES : 1 + files.nextInt(MAX_FEW_FILES);
        Map<String, String> node = new TreeMap<>();
        node.put(RunSettings.SHARDS, String.valueOf(shards));
        node.put("seedlog.log.open.files", String.valueOf(openFiles));
        if (openFiles != DEFAULT_OPEN_FILES) {
            node.put("seedlog.max.open.files", "1024");
        }
        node.put(RunSettings.FLUSHED_ACKS, String.valueOf(focus.includes(Choice.FLUSHED_ACKS, random)));
        // Records of a client whose clock is ahead by hours must be accepted.
        node.put("log.message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE));
        if (focus.includes(Choice.TWO_LOG_DIRS, random)) {
            node.put(RunSettings.LOG_DIRS, RunSettings.FIRST_LOG_DIR + ",/more");
        }
        // Retention must run often enough to have an effect within a run.
        String checkIntervalMs = String.valueOf(pick(500, 3_000, 15_000));
        node.put("log.retention.check.interval.ms", checkIntervalMs);
        node.put("producer.id.expiration.check.interval.ms", checkIntervalMs);
        node.put("replica.high.watermark.checkpoint.interval.ms", checkIntervalMs);
        node.put("log.initial.task.delay.ms", String.valueOf(pick(100, 5_000)));
        node.put("log.cleaner.backoff.ms", String.valueOf(pick(500, 5_000, 15_000)));
        if (chance(25)) {
            // The cleaner's buffer holds fewer keys than the records have.
            node.put("log.cleaner.dedupe.buffer.size", "384");
            node.put("log.cleaner.io.buffer.load.factor", "0.3");
        }
        node.put("log.segment.delete.delay.ms", String.valueOf(pick(0, 1_000, 60_000)));
        node.put("offsets.topic.num.partitions", String.valueOf(focus.pick(Choice.OFFSETS_PARTITIONS, random)));
        node.put("group.initial.rebalance.delay.ms", String.valueOf(pick(0, 500, 3_000)));
        return node;
    }

    private FaultMix faults(SimOptions world) {
        int kind = generate(20);
        boolean kills = kind < 13;
        boolean cuts = kind >= 7 && kind < 19;
        boolean both = kills && cuts;
        long mean = SECOND * focus.pick(Choice.CRASH_SECONDS, random) * (both ? 2 : 1);
        Map<FaultKind, Long> means = new EnumMap<>(FaultKind.class);
        if (kills) {
            means.put(FaultKind.KILL, mean);
        }
        if (cuts) {
            means.put(FaultKind.POWER_CUT, mean);
        }
        for (FaultKind each : Stream.of(FaultKind.values())
                .filter(any -> !any.isOfStore() && !any.isDisaster() && any != FaultKind.LATE_ISR_EXPANSION).toList()) {
            // Always consume random numbers for each kind, so that adding a kind affects only the later kinds.
            long other = SECOND * focus.pick(Choice.FAULT_SECONDS, random);
            boolean wanted = focus.includes(familyOf(each), random);
            if (wanted && !each.lasting() && each != FaultKind.KILL && each != FaultKind.POWER_CUT) {
                means.put(each, other * each.gapPercent() / 100);
            }
        }
        boolean hasSmallPackets = focus.includes(Choice.SMALL_PACKETS, random.fork("small packets"));
        Map<FaultKind, Integer> lasting = Map.of(FaultKind.RARE_PATHS, world.buggifyPermille(),
                FaultKind.SLOW_PERIODS, world.network().slowLinkPermille(),
                FaultKind.CHUNKS, hasSmallPackets ? world.network().chunkedPermille() : 0);
        return new FaultMix(means, lasting, pick(0, 300, 700), MILLI * pick(20, 500, 3_000));
    }

    private static Choice familyOf(FaultKind kind) {
        return switch (kind) {
            case CLEAN_RESTART, POWER_CUT_AFTER_RESTART, LOST_CHECKPOINTS -> Choice.RESTART_FAULTS;
            case PAUSE -> Choice.PAUSE_FAULTS;
            case CLOCK_DRIFT, CLOCK_FORWARD, CLOCK_BACK -> Choice.CLOCK_FAULTS;
            case SLOW_DISK, STUCK_DISK, FROZEN_DISK -> Choice.SLOW_DISK_FAULTS;
            case READ_ERROR, WRITE_ERROR, FLUSH_ERROR, FULL_DISK -> Choice.DISK_ERROR_FAULTS;
            case BIT_ROT, MISDIRECTED_WRITE -> Choice.CORRUPTION_FAULTS;
            case LOST_DISK, CARELESS_OPERATOR -> Choice.DATA_LOSS_FAULTS;
            case CLIENT_PAUSE, CLIENT_KILL -> Choice.CLIENT_FAULTS;
            case FAILOVER_CHAIN, ISOLATED_LEADER -> Choice.LEADER_FAULTS;
            case CONTROLLER_CHAIN, BLACKOUT -> Choice.QUORUM_FAULTS;
            default -> Choice.NETWORK_FAULTS;
        };
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private int generate(int bound) {
        return random.nextInt(bound);
    }

    private int pick(int... values) {
        return values[random.nextInt(values.length)];
    }
}
