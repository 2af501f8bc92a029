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
 * <p>It replaces Spring's {@code @EmbeddedKafka}, and has its attributes. In a Spring test, the cluster belongs to the
 * application context: classes that share the context share the cluster, and {@code @DirtiesContext} replaces both. The
 * cluster is a bean, also as an {@code EmbeddedKafkaBroker}. It sets {@code spring.embedded.kafka.brokers}, {@code
 * spring.kafka.bootstrap-servers} and the security properties. Topics and settings may have placeholders.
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
    int partitions() default 2;

    /** Settings of all brokers as {@code name=value}, by Kafka's names. An unknown name is an error. */
    String[] config() default {};

    /** Requires TLS, a login or both of clients. */
    Security security() default Security.PLAINTEXT;

    /** The port at which clients reach each broker. Without any, or with 0, a free one is taken. */
    int[] ports() default {};

    /** Spring's name for {@link #brokers}. */
    int count() default 1;

    /**
     * Spring's name for {@link #config}. The kit places the brokers, so it skips their ids, directories and listeners
     * here. A single broker takes the port of the first of {@code listeners}.
     */
    String[] brokerProperties() default {};

    /** A further property of a Spring test that gets the bootstrap servers. */
    String bootstrapServersProperty() default "";

    /** Whether a broker hands over its partitions when it is {@linkplain Broker#stop stopped}. */
    boolean controlledShutdown() default true;
}
