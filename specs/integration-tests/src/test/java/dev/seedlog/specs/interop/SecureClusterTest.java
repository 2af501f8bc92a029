package dev.seedlog.specs.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.base.config.node.NodeConfig;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster that {@code seedlog cluster --secure} starts. */
@Tag("slow")
class SecureClusterTest {

    private static final long PATIENCE_SECONDS = 60;

    @TempDir
    Path folder;

    @Test
    void aClusterThatRanWithoutSecurityReplicatesWithIt() throws Exception {
        int port = NodePorts.free().client();
        run(port);
        assertEquals("PLAIN as node", run(port, "--secure").sasl().brokerAuthentication().toString());
    }

    @Test
    void nodesAuthenticateToEachOtherOverTls() throws Exception {
        NodeConfig node = run(NodePorts.free().client(), "--secure",
                "-o", "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512",
                "-o", "listener.name.brokers.sasl.enabled.mechanisms=SCRAM-SHA-512",
                "-o", "listener.name.brokers.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram"
                        + ".ScramLoginModule required username=\"node\" password=\"secret\";");
        assertEquals(SecurityProtocol.SASL_SSL, node.interBrokerProtocol());
        assertEquals("SCRAM-SHA-512 as node", node.sasl().brokerAuthentication().toString());
        assertEquals(SecurityProtocol.SASL_SSL, node.controllerProtocol());
        assertEquals("PLAIN as node", node.sasl().controllerAuthentication().toString());
    }

    /** Starts and stops two nodes, and returns the configuration of the first. A secure cluster gets a record. */
    private NodeConfig run(int port, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("cluster", "--nodes", "2", "--base-port", String.valueOf(port),
                "--dir", folder.resolve("cluster").toString(), "--override", "min.insync.replicas=2"));
        arguments.addAll(List.of(options));
        ForkedJvm cluster = ForkedJvm.start(folder.resolve("out-" + options.length), Map.of(),
                "dev.seedlog.cli.main.Main", arguments);
        try {
            cluster.awaitLine("node 1 is ready");
            cluster.awaitLine("node 2 is ready");
            if (arguments.contains("--secure")) {
                produce(port);
            }
        } finally {
            cluster.terminate();
        }
        Path file = folder.resolve("cluster/node-1/server.properties");
        return NodeConfig.of(Config.of(PropertiesParser.parse(Files.readString(file), file.toString())));
    }

    /** The record is only acknowledged after the other broker has fetched it. */
    private void produce(int port) throws Exception {
        Properties admin = new Properties();
        try (Reader file = Files.newBufferedReader(folder.resolve("cluster/security/admin.properties"))) {
            admin.load(file);
        }
        admin.put("bootstrap.servers", "localhost:" + port);
        try (Admin client = Admin.create(admin)) {
            client.createTopics(List.of(new NewTopic("t", 1, (short) 2))).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(admin, new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("t", new byte[1])).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }
}
