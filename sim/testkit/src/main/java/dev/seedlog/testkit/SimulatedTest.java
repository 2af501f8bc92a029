package dev.seedlog.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Marks a method as a deterministic simulation test. The method runs in a new {@link Simulation} for each seed.
 *
 * <pre>
 * &#64;SimulatedTest(topics = "orders")
 * void everyOrderIsShippedOnce(Simulation sim) {
 *     var service = sim.process("shipping", () -&gt; Shipping.run(sim.bootstrapServers(), database));
 *     sim.feed(100, Duration.ofSeconds(30), i -&gt; new ProducerRecord&lt;&gt;("orders", "order-" + i));
 *     sim.injectFaults(Duration.ofSeconds(30), service);
 *     sim.awaitConsumed("shipping", "orders");
 *     assertThat(database.shipments()).doesNotHaveDuplicates();
 * }
 * </pre>
 *
 * <p>Each run is a separate JUnit invocation, with a new test class instance and its own {@code @BeforeEach} calls. To
 * check determinism, the first seed and every 20th seed after it run twice, and both runs must be identical. After the
 * first failure, additional runs remove the faults that are not needed to reproduce it. The last run fails with the
 * full report.
 *
 * <p>Use {@code -Dseedlog.seed=17} or {@code -Dseedlog.seed=1..1000} to choose the seeds. Add
 * {@code -Dseedlog.faults=2,5} to inject only the faults that have these numbers. A failing seed then runs once more to
 * record the report.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@Tag("simulated")
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SimulatedTestExtension.class)
public @interface SimulatedTest {

    /** The number of seeds to run, starting with seed 1. */
    int seeds() default Simulator.DEFAULT_SEEDS;

    /** The number of brokers, from 1 to 9. */
    int brokers() default Simulator.DEFAULT_BROKERS;

    /** The topics to create at startup. */
    String[] topics() default {};

    /** The partition count for the {@link #topics} and for auto-created topics. */
    int partitions() default Simulator.DEFAULT_PARTITIONS;

    /** Kafka settings to apply to every broker, as {@code name=value}. An unknown name is an error. */
    String[] config() default {};
}
