package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.rule.Interception;
import dev.seedlog.sim.rule.RuleSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An embedded cluster that runs in the test's JVM. The brokers listen on free {@code localhost} ports and store their
 * data in a temporary directory.
 *
 * <pre>{@code
 * try (var cluster = SeedlogCluster.real().brokers(3).topics("orders").start();
 *         var producer = new KafkaProducer<>(cluster.clientConfig(), serializer, serializer)) {
 *     cluster.leaderOf("orders", 0).kill();
 *     producer.send(new ProducerRecord<>("orders", "a book")).get();
 * }
 * }</pre>
 *
 * <p>Use {@link EmbeddedSeedlog} to start and close a cluster automatically for a JUnit class. Clusters are independent
 * of each other. Multiple threads may use a cluster, but only one thread at a time may stop or start brokers.
 */
public final class SeedlogCluster extends DrivenCluster implements AutoCloseable {

    private final RealCluster driver;
    private final ClientListener listener;
    private @Nullable EmbeddedRegistry registry;

    private SeedlogCluster(RealCluster driver, ClientListener listener, RuleSet rules) {
        super(driver, DriverAccess.DIRECT, rules);
        this.driver = driver;
        this.listener = listener;
    }

    /** Returns a builder for a cluster on real sockets. The default is one broker, no topics and no security. */
    public static Builder real() {
        return new Builder();
    }

    static SeedlogCluster start(EmbeddedOptions options) {
        ClusterSpec spec = options.spec();
        AgronaExport.ensure();
        ClientListener listener = new ClientListener(options.security());
        RealCluster.Builder builder =
                ClusterDriver.real().configs(ClusterSpec.REAL_TIMEOUTS).configs(listener.brokerConfig());
        spec.applyTo(builder);
        for (int i = 0; i < options.ports().size(); i++) {
            builder.nodeConfig(i + 1, "listeners", listener.listenersWith(options.ports().get(i)));
        }
        String superUsers = spec.config().get("super.users");
        builder.config("super.users", ClientListener.SUPER_USERS + (superUsers == null ? "" : ";" + superUsers));
        RuleSet rules = new RuleSet();
        builder.decorate((cluster, node, program) -> {
            int port = node.address(listener.name()).port();
            return new Interception(rules, cluster::metadata, (host, request, effect) -> {})
                    .applyTo(node.id(), program, accepted -> accepted.local().port() == port);
        });
        SeedlogCluster cluster = new SeedlogCluster(builder.start(), listener, rules);
        try {
            cluster.registry = options.hasSchemaRegistry() ? EmbeddedRegistry.start() : null;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    @Override
    void await(Supplier<@Nullable String> obstacle) {
        driver.awaitUntil("the rule fires", () -> obstacle.get() == null, () -> String.valueOf(obstacle.get()));
    }

    /** The address of the listener for the test kit's own clients, which fault rules do not affect. */
    String internalServers() {
        return driver.bootstrapServers();
    }

    @Override
    public String bootstrapServers() {
        return driver.brokers().stream()
                .map(node -> node.address(listener.name()).toString())
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the connection settings for a producer, consumer, admin client or Kafka Streams application:
     * {@code bootstrap.servers}, the settings required by the cluster's {@link Security}, and
     * {@code schema.registry.url} if the cluster has a schema registry.
     *
     * @return a new map that the caller may modify
     */
    public Map<String, Object> clientConfig() {
        Map<String, Object> config = new TreeMap<>(listener.clientConfig());
        config.put("bootstrap.servers", bootstrapServers());
        if (registry != null) {
            config.put("schema.registry.url", registry.url());
        }
        return config;
    }

    /**
     * Returns the URL of the schema registry, which has Confluent's REST API. Like topics, its subjects persist between
     * tests.
     *
     * @throws IllegalStateException if the cluster was started without a schema registry
     */
    public String schemaRegistryUrl() {
        if (registry == null) {
            throw new IllegalStateException("the cluster was started without the schemaRegistry option");
        }
        return registry.url();
    }

    /** Clears all faults, and waits until all brokers are serving clients. */
    void recover() {
        rules().clear();
        driver.recover();
    }

    /**
     * Kills the brokers, frees their ports and deletes their data. A second call does nothing.
     *
     * @throws AssertionError if a broker has exited by itself, or a rule that is not optional has never fired
     */
    @Override
    public void close() {
        try (driver) {
            rules().verifyFired();
        } finally {
            rules().clear();
            if (registry != null) {
                registry.stop().run();
            }
        }
    }

    @Override
    public String toString() {
        return "Seedlog at " + bootstrapServers();
    }

    /** Builds a {@link SeedlogCluster}. The builder offers the main options of {@link EmbeddedSeedlog}. */
    public static final class Builder {

        private final List<String> topics = new ArrayList<>();
        private final Map<String, String> config = new TreeMap<>();
        private int brokers = 1;
        private int partitions = 1;
        private Security security = Security.PLAINTEXT;
        private boolean hasSchemaRegistry;

        private Builder() {
        }

        /** Sets the number of brokers, from 1 to 9. At least three are needed to tolerate a broker failure. */
        public Builder brokers(int count) {
            brokers = count;
            return this;
        }

        /** Adds topics to create at startup. */
        public Builder topics(String... names) {
            topics.addAll(List.of(names));
            return this;
        }

        /** Sets the partition count for the {@link #topics} and for auto-created topics. The default is 1. */
        public Builder partitions(int count) {
            partitions = count;
            return this;
        }

        /** Applies a setting to every broker. Names are the same as in Kafka's {@code server.properties}. */
        public Builder config(String name, String value) {
            config.put(name, Objects.requireNonNull(value, () -> "the setting '" + name + "' has no value"));
            return this;
        }

        /** Sets the security protocol, which determines whether clients must use TLS, SASL authentication or both. */
        public Builder security(Security protocol) {
            security = protocol;
            return this;
        }

        /** Also starts a schema registry. This needs the dependency {@code dev.seedlog:seedlog-test-registry}. */
        public Builder schemaRegistry() {
            hasSchemaRegistry = true;
            return this;
        }

        /**
         * Starts the cluster, and waits until all brokers are serving clients and all topics exist. The caller must
         * close the cluster.
         *
         * @throws IllegalArgumentException for an invalid count, an unknown setting or an invalid value
         */
        public SeedlogCluster start() {
            return SeedlogCluster.start(new EmbeddedOptions(new ClusterSpec(brokers, topics, partitions, config),
                    security, List.of(), hasSchemaRegistry));
        }
    }
}
