package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.real.TestCertificates;
import dev.seedlog.real.tls.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka's own clients with a complete node over TLS. */
@Tag("slow")
class SslClientsTest extends RealSingleNodeTest {

    private static final long PATIENCE_SECONDS = 30;
    private static final int RECORD_BYTES = 100_000;
    private static final int RECORDS = 40;

    private final TestCertificates certificates = TestCertificates.get();

    @Override
    protected Map<String, String> config() {
        try {
            Map<String, String> config = new TreeMap<>(certificates.settings(certificates.node()));
            config.putAll(Map.of("listeners", "SSL://localhost:0,CONTROLLER://localhost:0",
                    "listener.security.protocol.map", "SSL:SSL,CONTROLLER:SSL",
                    "listener.name.ssl.ssl.client.auth", "required", "ssl.allow.dn.changes", "true",
                    "ssl.allow.san.changes", "true"));
            return config;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Object> client(CertificateAuthority.Issued own) throws Exception {
        Map<String, Object> settings = new HashMap<>(certificates.settings(own));
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        settings.put("security.protocol", "SSL");
        return settings;
    }

    private double authentications(String outcome) {
        return node.metrics()
                .get("kafka.server:type=socket-server-metrics,listener=SSL,networkProcessor=0." + outcome
                        + "-authentication-total");
    }

    @Test
    void recordsTravelBothWays() throws Exception {
        Map<String, Object> settings = client(certificates.client());
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings, new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("t", null, new byte[RECORD_BYTES + i]));
            }
        }
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition("t", 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            int read = 0;
            while (read < RECORDS) {
                for (var each : consumer.poll(Duration.ofSeconds(PATIENCE_SECONDS))) {
                    assertEquals(RECORD_BYTES + read, each.value().length);
                    read++;
                }
            }
        }
        assertTrue(authentications("successful") >= 3, "each client has logged in with its certificate");
        assertEquals(0, authentications("failed"));
    }

    @Test
    void aCertificateIsReplacedWhileTheNodeRuns() throws Exception {
        Map<String, Object> settings = client(certificates.client());
        settings.put("ssl.endpoint.identification.algorithm", "");
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        String prefix = "listener.name.ssl.ssl.keystore.";
        assertEquals("CN=node,O=Test", nameOfNode());
        try (Admin admin = Admin.create(settings)) {
            ExecutionException rejected = assertThrows(ExecutionException.class,
                    () -> admin.incrementalAlterConfigs(Map.of(broker, List.of(set(prefix + "key", "garbage")))).all()
                            .get(PATIENCE_SECONDS, TimeUnit.SECONDS));
            assertTrue(rejected.getMessage().contains("there is no private key"), rejected.getMessage());
            admin.incrementalAlterConfigs(Map.of(broker, List.of(
                    set(prefix + "key", certificates.elsewhere().keyAsPem()),
                    set(prefix + "certificate.chain", certificates.elsewhere().certificatesAsPem())))).all()
                    .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        cluster.awaitUntil("it has the new certificate", () -> nameOfNode().equals("CN=elsewhere,O=Test"));
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    /** The name in the node's certificate. The node sends it although this client has no certificate. */
    private String nameOfNode() {
        String[] name = new String[1];
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.2");
            context.init(null, new TrustManager[] {new X509TrustManager() {
                @Override
                public void checkClientTrusted(X509Certificate[] chain, String type) {
                    throw new UnsupportedOperationException("only for clients");
                }

                @Override
                public void checkServerTrusted(X509Certificate[] chain, String type) {
                    name[0] = chain[0].getSubjectX500Principal().getName();
                }

                @Override
                public X509Certificate[] getAcceptedIssuers() {
                    return new X509Certificate[0];
                }
            }}, null);
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(node.address().host(),
                    node.address().port())) {
                socket.startHandshake();
            }
        } catch (IOException e) {
            // The handshake ends without a certificate of the client.
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        return String.valueOf(name[0]);
    }

    @Test
    void aClientWithoutACertificateGetsAnAlert() throws Exception {
        try (Admin admin = Admin.create(client(null))) {
            ExecutionException failure = assertThrows(ExecutionException.class,
                    () -> admin.listTopics().names().get(PATIENCE_SECONDS, TimeUnit.SECONDS));
            assertTrue(failure.getCause() instanceof SslAuthenticationException, failure.toString());
        }
        assertTrue(authentications("failed") > 0);
        assertEquals(0, authentications("successful"));
    }
}
