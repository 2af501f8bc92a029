package dev.seedlog.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a {@link SeedlogCluster} before the tests in a JUnit Jupiter class, and closes it afterward. Test methods,
 * constructors and lifecycle methods can receive the cluster as a parameter of type {@code SeedlogCluster} or
 * {@link Cluster}.
 *
 * <p>Each test class has its own cluster. A {@code @Nested} class shares the enclosing class's cluster, unless the
 * nested class is annotated too. Topics and records persist between tests, but faults do not: after each test, network
 * partitions are healed and stopped or paused brokers are brought back.
 *
 * <p>This annotation replaces Spring's {@code @EmbeddedKafka} and uses the same attribute names. In a Spring test, the
 * cluster belongs to the application context: test classes that share a context share the cluster, and
 * {@code @DirtiesContext} replaces both. The cluster is available as a bean, and also through an
 * {@code EmbeddedKafkaBroker} bean. The test kit sets {@code spring.embedded.kafka.brokers},
 * {@code spring.kafka.bootstrap-servers} and the security properties. Topic names and settings may contain property
 * placeholders.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(EmbeddedSeedlogExtension.class)
public @interface EmbeddedSeedlog {

    /** The number of brokers, from 1 to 9. At least three are needed to tolerate a broker failure. */
    int brokers() default 1;

    /** The topics to create at startup. */
    String[] topics() default {};

    /** The partition count for the {@link #topics} and for auto-created topics. */
    int partitions() default 2;

    /** Kafka settings to apply to every broker, as {@code name=value}. An unknown name is an error. */
    String[] config() default {};

    /** The security protocol, which determines whether clients must use TLS, SASL authentication or both. */
    Security security() default Security.PLAINTEXT;

    /**
     * Whether to start a {@linkplain SeedlogCluster#schemaRegistryUrl schema registry}. This needs the dependency
     * {@code dev.seedlog:seedlog-test-registry}.
     */
    boolean schemaRegistry() default false;

    /** The client port for each broker. A free port is chosen if the entry is missing or 0. */
    int[] ports() default {};

    /** Spring's name for {@link #brokers}. */
    int count() default 1;

    /**
     * Spring's name for {@link #config}. Broker ids, directories and listeners in this attribute are ignored, because
     * the test kit assigns them. As an exception, a single-broker cluster uses the port of the first entry in
     * {@code listeners}.
     */
    String[] brokerProperties() default {};

    /** The name of an additional Spring property to set to the bootstrap servers. */
    String bootstrapServersProperty() default "";

    /** Whether a broker hands over its partition leaderships when it is {@linkplain Broker#stop stopped}. */
    boolean controlledShutdown() default true;
}
