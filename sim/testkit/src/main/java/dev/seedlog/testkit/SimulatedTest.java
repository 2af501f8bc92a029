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
 * Runs a test method in a {@link Simulation}, once for each seed.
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
 * <p>Each run is an invocation of its own, with a new instance of the test class and its {@code @BeforeEach} methods.
 * The first seed and one in 20 run twice, and must be equal. After the first failure, further runs remove the faults
 * that it does not need, and the last one fails with the report.
 *
 * <p>{@code -Dseedlog.seed=17} or {@code -Dseedlog.seed=1..1000} replaces the seeds. {@code -Dseedlog.faults=2,5} runs
 * each of them once, with only these of its faults.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@Tag("simulated")
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SimulatedTestExtension.class)
public @interface SimulatedTest {

    /** The number of seeds, which begin at 1. */
    int seeds() default Simulator.DEFAULT_SEEDS;

    /** The number of brokers, from 1 to 9. */
    int brokers() default Simulator.DEFAULT_BROKERS;

    /** The topics that exist from the start. */
    String[] topics() default {};

    /** The number of partitions of these topics, and of those that are created on first use. */
    int partitions() default Simulator.DEFAULT_PARTITIONS;

    /** Settings of all brokers, as {@code name=value}. An unknown name is an error. */
    String[] config() default {};
}
