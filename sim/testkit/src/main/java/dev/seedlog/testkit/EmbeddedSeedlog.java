package dev.seedlog.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a {@link SeedlogCluster} before the tests of a JUnit Jupiter class, and closes it after them. Tests,
 * constructors and lifecycle methods receive it as a parameter of the type {@code SeedlogCluster} or {@link Cluster}.
 *
 * <p>Each test class has its own cluster. A {@code @Nested} class shares that of its enclosing class, unless it has
 * this annotation itself. Topics and records remain from test to test, but faults do not: after each test the network
 * is healed, and all brokers run again.
 *
 * <p>In a Spring test, the cluster is also a bean, and it sets {@code spring.kafka.bootstrap-servers} and the security
 * properties. The application context is not shared with other test classes, and is closed before the cluster.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(EmbeddedSeedlogExtension.class)
public @interface EmbeddedSeedlog {

    /** The number of brokers, from 1 to 9. A cluster needs three to survive the failure of one. */
    int brokers() default 1;

    /** The topics that exist from the start. */
    String[] topics() default {};

    /** The number of partitions of the {@link #topics} and of auto-created topics. */
    int partitions() default 1;

    /** Settings of all brokers as {@code name=value}, by Kafka's names. An unknown name is an error. */
    String[] config() default {};

    /** Requires TLS, a login or both of clients. */
    Security security() default Security.PLAINTEXT;
}
