package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterNode;
import org.jspecify.annotations.Nullable;

/**
 * A broker of a {@link Cluster}. It keeps its id, address and data when it restarts. Each action returns the broker:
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

    /** Its {@code node.id}. */
    public int id() {
        return node.id();
    }

    /** Whether its process exists. A paused or isolated broker also runs. */
    public boolean isRunning() {
        return node.isRunning();
    }

    /** Ends the broker at once if it runs, as {@code kill -9} does. Everything that it has written survives. */
    public Broker kill() {
        if (isRunning()) {
            access.run(node::kill);
        }
        return this;
    }

    /** Shuts the broker down cleanly if it runs, and waits for its end. It hands its partitions over first. */
    public Broker stop() {
        if (isRunning()) {
            access.run(() -> node.resume().stop());
        }
        return this;
    }

    /**
     * {@linkplain #stop Stops} the broker if it runs, starts it, and waits until it serves clients. No broker can
     * complete its start until a majority of the brokers run, so without that majority this does not wait.
     */
    public Broker restart() {
        stop();
        access.run(node::start);
        long running = driver.controllers().stream().filter(ClusterNode::isRunning).count();
        if (running > driver.controllers().size() / 2) {
            access.run(node::awaitServing);
        }
        return this;
    }

    /**
     * Freezes the broker until {@link #resume}, as a long garbage collection does. Its connections stay open.
     *
     * @throws IllegalStateException if it does not run
     */
    public Broker pause() {
        requireRunning("paused");
        access.run(node::pause);
        return this;
    }

    /**
     * Lets a paused broker continue.
     *
     * @throws IllegalStateException if it does not run
     */
    public Broker resume() {
        requireRunning("resumed");
        access.run(node::resume);
        return this;
    }

    /** Partitions the broker from all other brokers until {@link Cluster#heal}. Clients still reach it. */
    public Broker isolate() {
        access.run(node::isolate);
        return this;
    }

    private void requireRunning(String action) {
        if (!isRunning()) {
            throw new IllegalStateException(this + " cannot be " + action + " because it does not run: restart it");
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
