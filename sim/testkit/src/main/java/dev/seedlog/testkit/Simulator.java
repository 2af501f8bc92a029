package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterSpec;
import java.util.List;
import java.util.Map;

/**
 * Runs simulations without the {@link SimulatedTest} annotation, for example from a parameterized test, a jqwik
 * property or another test framework. Instances are immutable, so each setter returns a modified copy.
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

        /** Runs the test once, on a simulated thread. Any exception fails the test. */
        void run(Simulation sim) throws Exception;
    }

    private Simulator(String name, ClusterSpec cluster, int seeds) {
        this.name = name;
        this.cluster = cluster;
        this.seeds = seeds;
    }

    /** Creates a simulator with the {@link SimulatedTest} defaults. The name is used for failure report files. */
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
     * Sets the configuration to apply to every broker.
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
     * Runs the test for each seed, and shrinks the first failure by removing unnecessary faults.
     *
     * @throws AssertionError if the test fails; the message contains the failure report
     */
    public void run(Body test) {
        explore(Exploration.ofSeeds(name, cluster, seeds), test);
    }

    /**
     * Runs the test with a single fault plan, without shrinking. Use {@link FaultPlans} to have jqwik generate and
     * shrink plans.
     *
     * @throws AssertionError if the test fails; the message contains the failure report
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
