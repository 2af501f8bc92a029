package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.RealClusterNode;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own clients use an embedded cluster, through faults and with each kind of security. */
@Timeout(120)
class SeedlogClusterTest {

    private static SeedlogCluster.Builder withOrders() {
        return SeedlogCluster.real().topics("orders");
    }

    /** Writes a record, and returns its offset. */
    private static long produce(Map<String, Object> config) throws Exception {
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>("orders", "a book")).get().offset();
        }
    }

    private static void assertDenied(Class<?> expected, Map<String, Object> config) {
        config.put("enable.idempotence", false);
        assertInstanceOf(expected, assertThrows(ExecutionException.class, () -> produce(config)).getCause());
    }

    private static void assertRejected(String expected, Executable action) {
        assertEquals(expected, assertThrows(RuntimeException.class, action).getMessage());
    }

    @Test
    void recordsSurviveAKillOfAllBrokers() throws Exception {
        try (var cluster = withOrders().brokers(3).start()) {
            assertEquals(0, produce(cluster.clientConfig()));
            cluster.brokers().forEach(Broker::kill);
            cluster.brokers().forEach(Broker::restart);
            assertEquals(1, produce(cluster.clientConfig()));
        }
    }

    @Test
    void faultRulesApplyAboveTls() throws Exception {
        var cluster = withOrders().security(Security.SASL_SSL).config("seedlog.shards", "4").start();
        try {
            ActiveRule rule = cluster.inject(FaultRule.on("Produce").errorAfter("TOPIC_AUTHORIZATION_FAILED"));
            assertDenied(TopicAuthorizationException.class, cluster.clientConfig());
            rule.await();
            assertEquals(1, produce(cluster.clientConfig()));

            cluster.inject(FaultRule.on("CreateTopics").disconnect());
            cluster.createTopic("by-the-test-kit", 1);
            assertTrue(assertThrows(AssertionError.class, cluster::close).getMessage().contains("never fired"));
        } finally {
            cluster.close();
        }
    }

    @Test
    void aConsumerGroupMayHaveShortSessions() throws Exception {
        try (var cluster = withOrders().config("group.consumer.session.timeout.ms", "6000")
                .config("group.consumer.heartbeat.interval.ms", "100").start()) {
            produce(cluster.clientConfig());
            Map<String, Object> config = cluster.clientConfig();
            config.putAll(
                    Map.of("group.id", "shipping", "group.protocol", "consumer", "auto.offset.reset", "earliest"));
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                assertEquals(1, consumer.poll(Duration.ofMinutes(1)).count());
                consumer.commitSync();
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"kill", "stop", "pause", "isolate", "partition"})
    void anotherBrokerLeadsAfterAFault(String fault) throws Exception {
        try (var cluster = withOrders().brokers(3).start()) {
            assertEquals(0, produce(cluster.clientConfig()));
            Broker leader = cluster.leaderOf("orders", 0);
            switch (fault) {
                case "kill" -> leader.kill();
                case "stop" -> leader.pause().stop();
                case "pause" -> leader.pause();
                case "isolate" -> leader.isolate();
                default -> cluster.partition(List.of(leader),
                        cluster.brokers().stream().filter(other -> !other.equals(leader)).toList());
            }
            while (cluster.leaderOf("orders", 0).equals(leader)) {
                assertFalse(Thread.interrupted(), "the test has timed out");
                Thread.yield();
            }
            cluster.recover();
            assertEquals(1, produce(cluster.clientConfig()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheClientConfigConnects(Security security) throws Exception {
        try (var cluster = withOrders().security(security).start()) {
            assertEquals(0, produce(cluster.clientConfig()));
            assertEquals(cluster.broker(1), cluster.coordinatorOf("shipping"));
            if (security.hasTls()) {
                Map<String, Object> config = cluster.clientConfig();
                config.keySet().removeIf(name -> name.startsWith("ssl."));
                assertDenied(SslAuthenticationException.class, config);
            }
            if (security.hasSasl()) {
                Map<String, Object> config = cluster.clientConfig();
                config.compute("sasl.jaas.config",
                        (name, authentication) -> authentication.toString().replace("secret", "guess"));
                assertDenied(SaslAuthenticationException.class, config);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"lz4, zstd", "zstd, snappy", "snappy, lz4"})
    void aBrokerRecompressesWithTheLibrariesOfKafkaClients(String from, String to) throws Exception {
        try (var cluster = withOrders().config("compression.type", to).start()) {
            Map<String, Object> config = cluster.clientConfig();
            config.put("compression.type", from);
            assertEquals(0, produce(config));
        }
    }

    @Test
    void aclsApplyToTheUsersThatATestCreates() throws Exception {
        try (var cluster = withOrders().security(Security.SASL_PLAINTEXT).config("super.users", "User:root")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start();
                var admin = Admin.create(cluster.clientConfig())) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret"))).all().get();
            // A broker that serves this topic has also applied the credential.
            cluster.createTopic("later", 1);
            Map<String, Object> config = cluster.clientConfig();
            config.put("sasl.mechanism", "SCRAM-SHA-256");
            config.put("sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required"
                    + " username=alice password=secret;");
            assertDenied(TopicAuthorizationException.class, config);
        }
    }

    @Test
    void badArgumentsAreRejectedImmediately() {
        try (var cluster = withOrders().partitions(2).start(); var other = SeedlogCluster.real().start()) {
            assertRejected("there is no broker 0: the ids are [1]", () -> cluster.broker(0));
            assertRejected("there is no topic 'order': create it first", () -> cluster.leaderOf("order", 0));
            assertRejected("topic 'orders' has no partition 2: its partitions are 0 to 1",
                    () -> cluster.leaderOf("orders", 2));
            assertRejected("topics have no setting 'retention.m'; did you mean 'retention.ms'?",
                    () -> cluster.createTopic("short", 1, Map.of("retention.m", "1")));
            assertRejected("broker 1 belongs to another cluster",
                    () -> cluster.partition(cluster.brokers(), other.brokers()));
            assertRejected("a network partition needs different brokers on its two sides, not [broker 1] and []",
                    () -> cluster.partition(cluster.brokers(), List.of()));
            assertRejected("broker 1 cannot be paused because it is not running: restart it",
                    () -> cluster.broker(1).kill().pause());
        }
    }

    @Test
    void aClosedClusterLeavesNothingBehind() throws Exception {
        // The JDK sets some properties and starts some threads at their first use.
        withOrders().security(Security.SASL_SSL).start().close();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        Object properties = System.getProperties().clone();
        SeedlogCluster cluster = withOrders().brokers(3).security(Security.SASL_SSL).start();
        Path logDirectory;
        try (cluster) {
            logDirectory = ((RealClusterNode) cluster.broker(1).pause().node()).directory();
            assertTrue(Files.exists(logDirectory));
        }
        assertFalse(Files.exists(logDirectory.getParent()));
        assertEquals(properties, System.getProperties());
        for (String address : cluster.bootstrapServers().split(",")) {
            int port = Integer.parseInt(address.split(":")[1]);
            assertThrows(ConnectException.class, () -> new Socket("localhost", port).close());
        }
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (!threads.contains(thread)) {
                thread.join(10_000);
                assertFalse(thread.isAlive(), thread.getName());
            }
        }
    }
}
