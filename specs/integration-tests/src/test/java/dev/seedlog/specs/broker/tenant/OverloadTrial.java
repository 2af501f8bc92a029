package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Connection;
import dev.seedlog.log.Batches;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.RetainedMemory;
import dev.seedlog.specs.broker.tenant.Overload.Condition;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs one {@link Overload} on a new cluster, while a second tenant and the flooding user's own consumers work. No
 * measurement uses a budget's counters: memory is found by following references, and work is what the JVM reports for
 * the thread that runs the nodes.
 */
final class OverloadTrial implements IoObserver {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    /** The client memory of the flooded broker. It is small, so that a short flood is many times as large. */
    private static final long BUDGET_BYTES = 24 << 20;
    private static final long MEASUREMENT_INTERVAL_BYTES = 200 << 20;
    private static final long FLOOD_NANOS = Nanos.ofMillis(2_000);
    private static final long SLOW_ITERATION_NANOS = Nanos.ofMillis(50);
    /** The flood does not end while a timed request has waited for this long. */
    private static final long DELAYED_NANOS = Nanos.ofMillis(100);
    private static final int MANY_PARTITIONS = 2_000;
    /** Enough to make a follower's first fetch a large request. */
    private static final int FOLLOWED_PARTITIONS = 200;
    /** The control loop of a node with one shard. */
    private static final int CONTROLLER_LOOP = 1;

    private final Overload overload;
    private final TenantCluster cluster;
    private final SimWorld world;
    private final List<SimNode> processes;
    private final SameUserClients sameUser;
    private final Map<Measure, Long> peaks = new EnumMap<>(Measure.class);
    /** Larger than one read, so that the request needs its own buffer. */
    private final Payload neighborBatch;
    private List<String> largestHolders = List.of();
    private long idleBytes;
    private long idleDirectBytes;
    private long iterationsBefore;
    private long allocatedBefore;
    private long allocatedSinceMeasurement;
    private long disconnections;
    /** When the request that is being timed was sent. */
    private long waitingSinceNanos = Long.MAX_VALUE;

    /** What is measured, with the limit at which a trial fails. Memory is the growth on all three nodes together. */
    enum Measure {
        /** The control loop, the controller listener and the buffer pools have their own budgets. */
        REACHABLE("reachable KiB", 2 * BUDGET_BYTES >> 10),
        DIRECT("KiB in direct buffers", BUDGET_BYTES + HeapBudget.POOLS.of(TenantCluster.HEAP_BYTES) >> 10),
        QUEUE("elements in one collection", 10_000),
        /** Stands for the work of an iteration, because CPU time depends on the host. */
        ALLOCATED("KiB allocated in one iteration", TenantCluster.HEAP_BYTES / 2 >> 10),
        WAIT("ms that another user waited", 1_500),
        SAME_USER_WAIT("ms that the same user's consumers waited", 1_500),
        REJOIN("ms until a follower rejoined the ISRs of an idle topic", 5_000),
        DISCONNECTED("cooperative clients disconnected", 0);

        final String title;
        final long limit;

        Measure(String title, long limit) {
            this.title = title;
            this.limit = limit;
        }
    }

    private OverloadTrial(Overload overload) {
        this.overload = overload;
        Map<String, String> settings = new TreeMap<>(Map.of("queued.max.request.bytes", String.valueOf(BUDGET_BYTES),
                "socket.request.max.bytes", "2000000"));
        if (overload.has(Condition.RESTARTED_FOLLOWER)) {
            settings.put("inter.broker.listener.name", "TENANTS");
            settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        }
        cluster = new TenantCluster(settings);
        world = cluster.driver.world();
        processes = cluster.driver.nodes().stream().map(SimulatedNode::machine).toList();
        sameUser = new SameUserClients(cluster);
        neighborBatch = Payload
                .of(BufferSlice.of(DataPath.bytes(Batches.at(cluster.neighbor.timestampMs()).records(1, 20_000))));
        Stream.of(Measure.values()).forEach(measure -> peaks.put(measure, 0L));
    }

    /**
     * Returns the peak of each measure.
     *
     * @throws AssertionError if a peak exceeds its limit, a node fails, or a request of the second tenant fails
     */
    static Map<Measure, Long> run(Overload overload) {
        OverloadTrial trial = new OverloadTrial(overload);
        trial.flood(trial.prepare());
        List<String> excesses = Stream.of(Measure.values()).filter(each -> trial.peaks.get(each) > each.limit)
                .map(each -> trial.peaks.get(each) + " " + each.title + " (limit " + each.limit + ")").toList();
        if (!excesses.isEmpty()) {
            throw new AssertionError(excesses + "\n" + String.join("\n", trial.largestHolders));
        }
        return trial.peaks;
    }

    /** Creates the state that the request refers to, and returns the request frame. */
    private byte[] prepare() {
        cluster.driver.oracle().rate().allow(10_000_000);
        if (overload.has(Condition.MANY_PARTITIONS)) {
            cluster.driver.createTopic(TopicSpec.named("mallory-wide").partitions(MANY_PARTITIONS).replicas(2));
            cluster.driver.runFor(Duration.ofSeconds(1));
        }
        if (overload.has(Condition.RESTARTED_FOLLOWER)) {
            cluster.driver.createTopic(TopicSpec.named("followed").partitions(FOLLOWED_PARTITIONS).replicas(2, 3));
            cluster.driver.node(3).stop();
        }
        if (overload.has(Condition.SLOW_MEMBER)) {
            sameUser.startSlowRebalance();
        }
        Tenant abuser = cluster.abuser;
        Api api = overload.request().api();
        ValidValues values = abuser.values(abuser.newName());
        ValidValues.stepsBefore(api).stream().filter(step -> abuser.apis().contains(step.api()))
                .forEach(step -> values.learn(abuser.call(step.api(), step.version(), values)));
        short version = abuser.versionOf(api);
        return WireClient.frame(api, version, 0,
                RequestGenerator.generate(api, version, overload.request().values().apply(values)));
    }

    private void flood(byte[] frame) {
        RetainedMemory idle = reachableMemory();
        idleBytes = idle.bytes();
        idleDirectBytes = idle.directBytes();
        world.observeIo(this);
        long endNanos = world.nowNanos() + FLOOD_NANOS;
        WireClient administrator = overload.has(Condition.CHANGING_METADATA) ? cluster.driver.node(3).connect() : null;
        slowDown();
        SimNode flood = cluster.driver.startClient(Flood.HOST,
                (env, control) -> new Flood(env, overload, cluster.saslAddress(), frame, () -> disconnections++,
                        this::isVictimDelayed));
        world.in(FLOOD_NANOS / 4 * 3, this::measureMemory);
        if (overload.has(Condition.RESTARTED_FOLLOWER)) {
            time(Measure.REJOIN, this::restartFollower);
        }
        while (world.nowNanos() < endNanos) {
            for (int i = 0; i < 10; i++) {
                if (overload.has(Condition.CHANGING_METADATA)) {
                    changeMetadata(administrator);
                }
                cluster.driver.runFor(Duration.ofMillis(10));
            }
            if (overload.has(Condition.PAUSED_FOLLOWER)) {
                time(Measure.SAME_USER_WAIT, sameUser::heartbeat);
            } else if (!overload.has(Condition.STALLED_SHARD)) {
                checkVictims();
            }
        }
        if (overload.has(Condition.PAUSED_FOLLOWER)) {
            cluster.driver.node(3).resume();
        }
        cluster.driver.runFor(Duration.ofMillis(200));
        checkVictims();
        record(Measure.DISCONNECTED, isCooperative() ? disconnections + sameUser.disconnectedMembers() : 0);
        flood.kill();
        cluster.driver.runFor(Duration.ofMillis(200));
        checkNeighbor();
        assertEquals(cluster.leader(), cluster.driver.leaderOf("alice", 0), "the broker must not be fenced");
    }

    private void restartFollower() {
        cluster.driver.runFor(Duration.ofMillis(300));
        cluster.driver.node(3).start();
        long deadlineNanos = world.nowNanos() + Nanos.ofMillis(Measure.REJOIN.limit);
        while (world.nowNanos() < deadlineNanos && !cluster.leader().metadata().topics().topic("followed").partitions()
                .values().stream().allMatch(partition -> partition.isr().size() == 2)) {
            cluster.driver.runFor(Duration.ofMillis(50));
        }
    }

    /** Slows down the shard of the flooded partition, the active controller or the follower. */
    private void slowDown() {
        SimNode broker = cluster.leader().machine();
        int shard = new PartitionOwners(0, TenantCluster.SHARDS).of("mallory", 0);
        long slowNanos = overload.has(Condition.SLOW_SHARD) ? SLOW_ITERATION_NANOS : 0;
        if (overload.has(Condition.STALLED_SHARD)) {
            broker.slowDown(shard, FLOOD_NANOS);
            broker.wake();
            cluster.driver.runFor(Duration.ofMillis(1));
        }
        broker.slowDown(shard, slowNanos);
        if (overload.has(Condition.SLOW_CONTROLLER)) {
            cluster.driver.node(1).machine().slowDown(CONTROLLER_LOOP, SLOW_ITERATION_NANOS);
        }
        if (overload.has(Condition.PAUSED_FOLLOWER)) {
            cluster.driver.node(3).pause();
            sameUser.startCommit();
        }
    }

    private void changeMetadata(WireClient administrator) {
        ValidValues values = cluster.admin.values("admin");
        values.put(String.valueOf(world.nowNanos()), "AlterableConfig.value");
        Api api = Api.INCREMENTAL_ALTER_CONFIGS;
        administrator.send(api, 1, RequestGenerator.generate(api, (short) 1, values));
    }

    /** A user who does not read responses, or keeps disconnecting, may have any connection evicted. */
    private void checkVictims() {
        checkNeighbor();
        if (overload.user() == Overload.User.TENANT && isCooperative()) {
            time(Measure.SAME_USER_WAIT, sameUser::commit);
            time(Measure.SAME_USER_WAIT, sameUser::heartbeat);
        }
    }

    /** False once every limit has been exceeded, because the simulated disks keep the flood's records in the heap. */
    private boolean isVictimDelayed() {
        long waitedNanos = world.nowNanos() - Math.min(world.nowNanos(), waitingSinceNanos);
        return waitedNanos > DELAYED_NANOS && waitedNanos <= Nanos.ofMillis(Measure.REJOIN.limit);
    }

    private void time(Measure measure, Runnable step) {
        waitingSinceNanos = world.nowNanos();
        step.run();
        record(measure, TimeUnit.NANOSECONDS.toMillis(world.nowNanos() - waitingSinceNanos));
        waitingSinceNanos = Long.MAX_VALUE;
    }

    /** The second tenant uses the control loop, a partition, a coordinator and the controller. */
    private void checkNeighbor() {
        ValidValues values = cluster.neighbor.values("alice");
        values.put(neighborBatch, "records");
        for (Api api : List.of(Api.METADATA, Api.PRODUCE, Api.OFFSET_COMMIT, Api.INCREMENTAL_ALTER_CONFIGS)) {
            time(Measure.WAIT, () -> assertEquals(Set.of(), Tenant.errorsIn(cluster.neighbor.call(api, values)),
                    api.apiName() + " failed for the second tenant"));
        }
    }

    /** Whether the flooding clients follow the protocol and read their responses, so that waiting always helps. */
    private boolean isCooperative() {
        return overload.user() != Overload.User.UNAUTHENTICATED && !overload.has(Condition.NEVER_READING)
                && !overload.has(Condition.DISCONNECTING) && !overload.request().api().apiName().startsWith("Sasl");
    }

    /** Leaves out the flooding client's send queues, and the bytes that are in transit on the network. */
    private RetainedMemory reachableMemory() {
        return new RetainedMemory(cluster.driver, OverloadTrial::isOutsideNodes);
    }

    private static boolean isOutsideNodes(Object object) {
        if (object instanceof Connection connection) {
            // A wrapper has no local address while it resolves a host name.
            return object.getClass().getName().endsWith("SimConnection")
                    && connection.local().host().equals(Flood.HOST);
        }
        return object instanceof Runnable && object.getClass().getName().contains("SimConnection$");
    }

    private void measureMemory() {
        allocatedSinceMeasurement = 0;
        RetainedMemory memory = reachableMemory();
        record(Measure.REACHABLE, memory.bytes() - idleBytes >> 10);
        record(Measure.DIRECT, memory.directBytes() - idleDirectBytes >> 10);
        record(Measure.QUEUE, memory.longestCollection());
        if (largestHolders.isEmpty() && peaks.get(Measure.REACHABLE) > Measure.REACHABLE.limit) {
            largestHolders = memory.largestHolders();
        }
    }

    private void record(Measure measure, long value) {
        peaks.merge(measure, value, Math::max);
    }

    private long iterations() {
        long sum = 0;
        for (SimNode process : processes) {
            sum += process.turns();
        }
        return sum;
    }

    @Override
    public void beforeEvent() {
        iterationsBefore = iterations();
        allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
    }

    @Override
    public void afterEvent() {
        if (iterations() > iterationsBefore) {
            long allocatedBytes = THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
            record(Measure.ALLOCATED, allocatedBytes >> 10);
            allocatedSinceMeasurement += allocatedBytes;
            if (allocatedSinceMeasurement > MEASUREMENT_INTERVAL_BYTES && largestHolders.isEmpty()) {
                measureMemory();
            }
        }
    }
}
