package dev.seedlog.specs.cluster.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.real.TestCertificates;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes that connect to each other over TLS with certificates on both sides. */
@Tag("slow")
class SslClusterTest {

    private static final int PATIENCE_SECONDS = 60;

    @Test
    void recordsAreReplicatedOverTls() throws Exception {
        TestCertificates certificates = TestCertificates.get();
        Map<String, String> settings = certificates.settings(certificates.node(), "listener.security.protocol.map",
                "PLAINTEXT:SSL,CONTROLLER:SSL", "ssl.client.auth", "required", "min.insync.replicas", "3");
        try (RealCluster cluster = ClusterDriver.real().brokers(3).configs(settings).start()) {
            Map<String, Object> client = new HashMap<>(certificates.settings(certificates.client(),
                    "bootstrap.servers", cluster.bootstrapServers(), "security.protocol", "SSL", "acks", "all"));
            try (Admin admin = Admin.create(client)) {
                admin.createTopics(List.of(new NewTopic("t", 3, (short) 3))).all()
                        .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
            try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(client, new ByteArraySerializer(),
                    new ByteArraySerializer())) {
                for (int partition = 0; partition < 3; partition++) {
                    assertEquals(0, producer.send(new ProducerRecord<>("t", partition, null, new byte[200_000]))
                            .get(PATIENCE_SECONDS, TimeUnit.SECONDS).offset());
                }
            }
        }
    }
}
