package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.sun.management.ThreadMXBean;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.logging.ThreadLog;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.specs.broker.RetainedMemory;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/** Records the peak resource usage of a simulated cluster's nodes, which all run on the calling thread. */
final class ResourceUsage implements IoObserver, ThreadLog {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long HEAP = TenantCluster.HEAP_BYTES;

    private final SimulatedCluster cluster;
    private final List<SimNode> processes;
    private final long idleBytes;
    private final Map<Resource, Peak> peaks = new EnumMap<>(Resource.class);
    private String phase = "";
    private long iterationsBefore;
    private long allocatedBefore;
    private long cpuNanosBefore;
    private long allocatedSinceMeasurement;
    private long loggedBytes;

    /** What is measured, with the limit at which a trial fails. */
    enum Resource {
        /** The sum over all three nodes, excluding the memory that {@link #RESERVED} covers. */
        RETAINED("retained KiB", HEAP / 4 * 3 >> 10),
        ALLOCATED("KiB allocated in one iteration", HEAP >> 10),
        /** Depends on the host, so the limit is generous, and only the sweep enforces it. */
        CPU("CPU ms in one iteration", 2_000),
        /** Concurrent scrapes keep several responses in memory. */
        SCRAPE("KiB in one scrape", HEAP / 16 >> 10),
        LOG("KiB logged", HEAP / 16 >> 10),
        /** One node's reservations for large records. A batch in the heap can have a copy in direct memory. */
        RESERVED("KiB reserved by one node", HEAP >> 10);

        final String title;
        final long limit;

        Resource(String title, long limit) {
            this.title = title;
            this.limit = limit;
        }
    }

    /** The highest value of a resource, and the phase of the trial in which it was reached. */
    record Peak(long value, String phase) {
    }

    ResourceUsage(SimulatedCluster cluster) {
        this.cluster = cluster;
        processes = cluster.nodes().stream().map(SimulatedNode::machine).toList();
        Stream.of(Resource.values()).forEach(resource -> peaks.put(resource, new Peak(0, phase)));
        idleBytes = new RetainedMemory(cluster).bytes();
        cluster.world().observeIo(this);
    }

    void beginPhase(String name) {
        phase = name;
    }

    Map<Resource, Peak> peaks() {
        return peaks;
    }

    /** Returns the memory that the nodes retain in addition to the idle cluster's memory. */
    long measureRetainedBytes() {
        allocatedSinceMeasurement = 0;
        long bytes = new RetainedMemory(cluster).bytes() - idleBytes;
        long reservedBytes = 0;
        for (SimNode process : processes) {
            long ofNode = !process.running() ? 0
                    : process.total(NodeTotal.RESERVATIONS) + process.total(NodeTotal.LARGE_FRAMES);
            record(Resource.RESERVED, ofNode >> 10);
            reservedBytes += ofNode;
        }
        record(Resource.RETAINED, bytes - reservedBytes >> 10);
        return bytes;
    }

    void scrapeMetrics() {
        for (SimulatedNode node : cluster.nodes()) {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            assertDoesNotThrow(() -> PrometheusText.write(node.metricReport(), text));
            record(Resource.SCRAPE, text.size() >> 10);
        }
    }

    private void record(Resource resource, long value) {
        if (value > peaks.get(resource).value()) {
            peaks.put(resource, new Peak(value, phase));
        }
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
        cpuNanosBefore = THREADS.getCurrentThreadCpuTime();
    }

    /** Also measures retained memory whenever the nodes may have filled a heap, to catch short-lived peaks. */
    @Override
    public void afterEvent() {
        if (iterations() > iterationsBefore) {
            long allocatedBytes = THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
            record(Resource.ALLOCATED, allocatedBytes >> 10);
            record(Resource.CPU, TimeUnit.NANOSECONDS.toMillis(THREADS.getCurrentThreadCpuTime() - cpuNanosBefore));
            allocatedSinceMeasurement += allocatedBytes;
            if (allocatedSinceMeasurement > HEAP) {
                measureRetainedBytes();
            }
        }
    }

    @Override
    public String time() {
        return Duration.ofNanos(cluster.nowNanos()).toMillis() + " ms";
    }

    @Override
    public String node() {
        return String.valueOf(cluster.world().running());
    }

    @Override
    public boolean collects(String loggerName) {
        return true;
    }

    @Override
    public void onLine(Level level, String loggerName, String message) {
        loggedBytes += message.length();
        record(Resource.LOG, loggedBytes >> 10);
    }
}
