package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A broker, a controller, or a node with both roles. It keeps its id, addresses and data when it is restarted. Methods
 * that act on the node return it, so that calls can be chained: {@code node.kill().start().awaitServing()}.
 */
public interface ClusterNode {

    /** Its {@code node.id}. */
    int id();

    /** Whether it has the broker role. */
    boolean isBroker();

    /** Whether it has the controller role. */
    boolean isController();

    /** The address at which a broker accepts clients. */
    HostPort address();

    /** The address of a controller's listener. */
    HostPort controllerAddress();

    /** Whether its process exists. A process that is starting, paused or shutting down also runs. */
    boolean isRunning();

    /** Whether it has completed its start and is not paused. A broker must also be registered and not fenced. */
    boolean isServing();

    /** The status with which its last process ended: 0 after a clean shutdown, 137 after a kill. */
    int exitStatus();

    /** The error with which its last process exited by itself; null if it did not. */
    @Nullable String exitReason();

    /**
     * Starts the node without waiting, because it may need other nodes to complete its start.
     *
     * @throws IllegalStateException if it is running
     */
    ClusterNode start();

    /** Waits until the node {@linkplain #isServing serves}. */
    ClusterNode awaitServing();

    /** {@linkplain #stop Stops} the node if it runs, starts it, and waits until it serves. */
    ClusterNode restart();

    /**
     * Shuts the node down cleanly, as SIGTERM does, and waits for its end. A broker hands its partitions over first.
     *
     * @throws ClusterFailure if its exit status is not 0
     */
    ClusterNode stop();

    /** Starts a clean shutdown without waiting. Use {@link #awaitExit} to wait for the shutdown to finish. */
    ClusterNode beginStop();

    /** Kills the process immediately, as SIGKILL does. Everything that it has written to its files survives. */
    ClusterNode kill();

    /** Freezes the process until {@link #resume}, as a long garbage collection does. Its connections stay open. */
    ClusterNode pause();

    /** Lets a paused process continue. */
    ClusterNode resume();

    /** Partitions the node from all other nodes until {@link #heal}. Clients still reach it. */
    ClusterNode isolate();

    /** Ends all network partitions between this node and other nodes. */
    ClusterNode heal();

    /**
     * Changes a setting of the node's configuration file. It takes effect at the next start.
     *
     * @param value the value, in which {@code {id}} stands for the node's id; null removes the setting
     */
    ClusterNode config(String name, @Nullable String value);

    /** Allows the node to exit with an error from now on. Otherwise such an exit fails the test. */
    ClusterNode allowExit();

    /** Waits until the process has ended, which it may do with an error. {@link #exitReason} then returns the error. */
    ClusterNode awaitExit();

    /** The metrics of the running process, with their types and distributions. */
    MetricReport metricReport();

    /**
     * The metrics of the running process by Kafka's JMX names, such as {@code
     * kafka.server:type=ReplicaManager,name=LeaderCount}. Meters and histograms have their count.
     */
    default Map<String, Double> metrics() {
        return MetricNumbers.of(metricReport());
    }

    /** One of the {@link #metrics}; 0 if the node does not report it. */
    default double metric(String name) {
        return metrics().getOrDefault(name, 0.0);
    }
}
