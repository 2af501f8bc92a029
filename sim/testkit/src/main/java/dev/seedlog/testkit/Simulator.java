package dev.seedlog.testkit;

import java.util.List;
import java.util.Map;

/**
 * Runs simulations without {@link SimulatedTest}: in a parameterized test, a jqwik property or another framework. It
 * is immutable, so each setter returns a copy.
 *
 * <pre>{@code
 * Simulator.named("shipping").topics("orders").run(sim -> {
 *     var database = new Database();
 *     ...
 * });
 * }</pre>
 */
public final class Simulator {

    static final int DEFAULT_SEEDS = 100;
    static final int DEFAULT_BROKERS = 3;
    static final int DEFAULT_PARTITIONS = 2;

    private final String name;
    private final ClusterSpec cluster;
    private final int seeds;

    /** The body of a test. It runs many times, so it must create all state that it changes. */
    @FunctionalInterface
    public interface Body {

        /** Runs the test once, on a simulated thread. Any exception fails it. */
        void run(Simulation sim) throws Exception;
    }

    private Simulator(String name, ClusterSpec cluster, int seeds) {
        this.name = name;
        this.cluster = cluster;
        this.seeds = seeds;
    }

    /** A simulator with the defaults of {@link SimulatedTest}. The files of a failure get its name. */
    public static Simulator named(String name) {
        return new Simulator(name, new ClusterSpec(DEFAULT_BROKERS, List.of(), DEFAULT_PARTITIONS, Map.of()),
                DEFAULT_SEEDS);
    }

    /** Sets {@link SimulatedTest#seeds}. */
    public Simulator seeds(int count) {
        return new Simulator(name, cluster, count);
    }

    /** Sets {@link SimulatedTest#brokers}. */
    public Simulator brokers(int count) {
        return with(new ClusterSpec(count, cluster.topics(), cluster.partitions(), cluster.config()));
    }

    /** Sets {@link SimulatedTest#topics}. */
    public Simulator topics(String... names) {
        return with(new ClusterSpec(cluster.brokers(), List.of(names), cluster.partitions(), cluster.config()));
    }

    /** Sets {@link SimulatedTest#partitions}. */
    public Simulator partitions(int count) {
        return with(new ClusterSpec(cluster.brokers(), cluster.topics(), count, cluster.config()));
    }

    /**
     * Sets the settings of all brokers.
     *
     * @throws IllegalArgumentException for an unknown name or an invalid value
     */
    public Simulator config(Map<String, String> settings) {
        return with(new ClusterSpec(cluster.brokers(), cluster.topics(), cluster.partitions(), settings));
    }

    private Simulator with(ClusterSpec other) {
        return new Simulator(name, other, seeds);
    }

    /**
     * Runs the seeds, and shrinks the first failure.
     *
     * @throws AssertionError with the report
     */
    public void run(Body test) {
        explore(Exploration.ofSeeds(name, cluster, seeds), test);
    }

    /**
     * Runs one plan, as {@link FaultPlans} generates and shrinks it.
     *
     * @throws AssertionError with the report
     */
    public void run(FaultPlan plan, Body test) {
        explore(Exploration.ofPlan(name, cluster, plan), test);
    }

    private static void explore(Exploration exploration, Body test) {
        while (exploration.hasNext()) {
            SimulatedRun run = exploration.prepare();
            exploration.accept(run.execute(() -> test.run(run.simulation())));
        }
    }
}
