package example.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.EmbeddedSeedlog;
import dev.seedlog.testkit.SeedlogCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A producer continues when the leader of its partition is killed. */
@EmbeddedSeedlog(brokers = 3, topics = "orders", partitions = 1)
class FailoverTest {

    @Test
    void anOrderSurvivesItsLeader(SeedlogCluster cluster) throws Exception {
        var strings = new StringSerializer();
        try (var producer = new KafkaProducer<>(cluster.clientConfig(), strings, strings)) {
            producer.send(new ProducerRecord<>("orders", "a book")).get();

            cluster.leaderOf("orders", 0).kill();

            assertThat(producer.send(new ProducerRecord<>("orders", "a pen")).get().offset()).isEqualTo(1);
        }
    }
}
