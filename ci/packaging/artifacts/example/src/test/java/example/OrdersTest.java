package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.testkit.SeedlogCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Uses the published test kit as a user would. */
class OrdersTest {

    @Test
    void kafkasProducerWritesToANodeInThisProcess() throws Exception {
        try (var cluster = SeedlogCluster.real().topics("orders").start();
                var producer = new KafkaProducer<>(cluster.clientConfig(),
                        new StringSerializer(), new StringSerializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("orders", "hello")).get().offset());
        }
    }

    @Test
    void aSimulatedClusterReplacesALeader() {
        try (var cluster = ClusterDriver.simulated(7).brokers(3).topic("orders", 1, 3).start()) {
            var leader = cluster.leaderOf("orders", 0).kill();
            cluster.awaitLeaderOtherThan("orders", 0, leader.id());
        }
    }
}
