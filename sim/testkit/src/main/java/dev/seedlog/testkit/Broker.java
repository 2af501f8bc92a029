package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterNode;
import org.jspecify.annotations.Nullable;

/**
 * A handle for controlling one broker in a test {@link Cluster}. The broker keeps its id, address and data across
 * restarts. Every action returns this handle, so calls can be chained:
 * {@code Broker killed = cluster.leaderOf("orders", 0).kill()}.
 */
public final class Broker {

    private final ClusterDriver driver;
    private final DriverAccess access;
    private final ClusterNode node;

    Broker(ClusterDriver driver, DriverAccess access, ClusterNode node) {
        this.driver = driver;
        this.access = access;
        this.node = node;
    }

    /** Returns the broker's {@code node.id}. */
    public int id() {
        return node.id();
    }

    /** Returns whether the broker is running. A paused or isolated broker counts as running. */
    public boolean isRunning() {
        return node.isRunning();
    }

    /** Kills the broker immediately, like {@code kill -9}, if it is running. All data it has written survives. */
    public Broker kill() {
        if (isRunning()) {
            access.run(node::kill);
        }
        return this;
    }

    /**
     * Performs a controlled shutdown and waits for the broker to exit. The broker first hands over its partition
     * leaderships. Does nothing if the broker is not running.
     */
    public Broker stop() {
        if (isRunning()) {
            access.run(() -> node.resume().stop());
        }
        return this;
    }

    /**
     * {@linkplain #stop Stops} the broker if it is running, starts it again, and waits until it serves clients. A
     * broker cannot finish starting until a majority of the brokers are running, so without a majority this method
     * returns without waiting.
     */
    public Broker restart() {
        stop();
        access.run(node::start);
        if (driver.isMajorityRunning()) {
            access.run(node::awaitServing);
        }
        return this;
    }

    /**
     * Freezes the broker until {@link #resume} is called, like a long garbage collection pause. Connections stay open.
     *
     * @throws IllegalStateException if the broker is not running
     */
    public Broker pause() {
        requireRunning("paused");
        access.run(node::pause);
        return this;
    }

    /**
     * Resumes a paused broker.
     *
     * @throws IllegalStateException if the broker is not running
     */
    public Broker resume() {
        requireRunning("resumed");
        access.run(node::resume);
        return this;
    }

    /** Cuts the broker off from all other brokers until {@link Cluster#heal} is called. Clients can still reach it. */
    public Broker isolate() {
        access.run(node::isolate);
        return this;
    }

    private void requireRunning(String action) {
        if (!isRunning()) {
            throw new IllegalStateException(this + " cannot be " + action + " because it is not running: restart it");
        }
    }

    ClusterNode node() {
        return node;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Broker broker && node == broker.node;
    }

    @Override
    public int hashCode() {
        return id();
    }

    @Override
    public String toString() {
        return "broker " + id();
    }
}
