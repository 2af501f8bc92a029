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
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs one {@link Overload} on a new cluster, while a second tenant works. No measurement uses a budget's counters:
 * memory is found by following references, and work is what the JVM reports for the thread that runs the nodes.
 */
final class OverloadTrial implements IoObserver {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    /** The client memory of the flooded broker. It is small, so that a short flood is many times as large. */
    private static final long BUDGET_BYTES = 24 << 20;
    private static final long MEASUREMENT_INTERVAL_BYTES = 200 << 20;
    private static final long FLOOD_NANOS = Nanos.ofMillis(2_000);
    private static final long SLOW_ITERATION_NANOS = Nanos.ofMillis(50);
    private static final int MANY_PARTITIONS = 2_000;
    /** The control loop of a node with one shard. */
    private static final int CONTROLLER_LOOP = 1;

    private final Overload overload;
    private final TenantCluster cluster = new TenantCluster(Map.of("queued.max.request.bytes",
            String.valueOf(BUDGET_BYTES), "socket.request.max.bytes", "2000000"));
    private final SimWorld world = cluster.driver.world();
    private final List<SimNode> processes = cluster.driver.nodes().stream().map(SimulatedNode::machine).toList();
    private final Map<Measure, Long> peaks = new EnumMap<>(Measure.class);
    /** Larger than one read, so that the request needs its own buffer. */
    private final Payload neighborBatch =
            Payload.of(BufferSlice.of(DataPath.bytes(Batches.at(cluster.neighbor.timestampMs()).records(1, 20_000))));
    private List<String> largestHolders = List.of();
    private long idleBytes;
    private long idleDirectBytes;
    private long iterationsBefore;
    private long allocatedBefore;
    private long allocatedSinceMeasurement;
    private long disconnections;

    /** What is measured, with the limit at which a trial fails. Memory is the growth on all three nodes together. */
    enum Measure {
        /** The control loop, the controller listener and the buffer pools have their own budgets. */
        REACHABLE("reachable KiB", 2 * BUDGET_BYTES >> 10),
        DIRECT("KiB in direct buffers", BUDGET_BYTES + HeapBudget.POOLS.of(TenantCluster.HEAP_BYTES) >> 10),
        QUEUE("elements in one collection", 10_000),
        /** Stands for the work of an iteration, because CPU time depends on the host. */
        ALLOCATED("KiB allocated in one iteration", TenantCluster.HEAP_BYTES / 2 >> 10),
        WAIT("ms that another user waited", 1_500),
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
        WireClient administrator = cluster.driver.node(3).connect();
        slowDown();
        SimNode flood = cluster.driver.startClient(Flood.HOST,
                (env, control) -> new Flood(env, overload, cluster.saslAddress(), frame, () -> disconnections++));
        world.in(FLOOD_NANOS / 4 * 3, this::measureMemory);
        while (world.nowNanos() < endNanos) {
            for (int i = 0; i < 10; i++) {
                if (overload.has(Condition.CHANGING_METADATA)) {
                    changeMetadata(administrator);
                }
                cluster.driver.runFor(Duration.ofMillis(10));
            }
            if (!overload.has(Condition.STALLED_SHARD)) {
                checkNeighbor();
            }
        }
        cluster.driver.runFor(Duration.ofMillis(200));
        checkNeighbor();
        record(Measure.DISCONNECTED, isCooperative() ? disconnections : 0);
        flood.kill();
        cluster.driver.runFor(Duration.ofMillis(200));
        checkNeighbor();
        assertEquals(cluster.leader(), cluster.driver.leaderOf("alice", 0), "the broker must not be fenced");
    }

    /** Slows down the shard of the flooded partition, or the active controller. */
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
    }

    private void changeMetadata(WireClient administrator) {
        ValidValues values = cluster.admin.values("admin");
        values.put(String.valueOf(world.nowNanos()), "AlterableConfig.value");
        Api api = Api.INCREMENTAL_ALTER_CONFIGS;
        administrator.send(api, 1, RequestGenerator.generate(api, (short) 1, values));
    }

    /** The second tenant uses the control loop, a partition, a coordinator and the controller. */
    private void checkNeighbor() {
        ValidValues values = cluster.neighbor.values("alice");
        values.put(neighborBatch, "records");
        for (Api api : List.of(Api.METADATA, Api.PRODUCE, Api.OFFSET_COMMIT, Api.INCREMENTAL_ALTER_CONFIGS)) {
            long startNanos = world.nowNanos();
            assertEquals(Set.of(), Tenant.errorsIn(cluster.neighbor.call(api, values)),
                    api.apiName() + " failed for the second tenant");
            record(Measure.WAIT, TimeUnit.NANOSECONDS.toMillis(world.nowNanos() - startNanos));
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
