package example.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.EmbeddedSeedlog;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

/** A test that was written for {@code @EmbeddedKafka}. Only the name of the annotation has changed. */
@SpringBootTest(properties = {"shop.topic=orders", "shop.brokers=${spring.embedded.kafka.brokers}"})
@EmbeddedSeedlog(count = 1, topics = "${shop.topic}", bootstrapServersProperty = "audit.brokers",
        brokerProperties = {"log.dir=target/kafka", "auto.create.topics.enable=false"})
class EmbeddedKafkaSwapTest {

    @Autowired
    private EmbeddedKafkaBroker broker;

    @Test
    void thePropertiesNameTheCluster(@Value("${shop.brokers}") String shop, @Value("${audit.brokers}") String audit) {
        assertThat(broker.getBrokersAsString()).isEqualTo(shop).isEqualTo(audit);
        assertThat(broker.getTopics()).contains("orders");
    }

    @Test
    void aConsumerBeginsAtTheEndOfAnAddedTopic(@Autowired KafkaTemplate<String, String> kafka) throws Exception {
        broker.addTopics("returns");
        kafka.send("returns", "a pen").get();
        try (var consumer = new KafkaConsumer<Integer, String>(KafkaTestUtils.consumerProps(broker, "test", false))) {
            broker.consumeFromAnEmbeddedTopic(consumer, true, "returns");
            kafka.send("returns", "a book");

            assertThat(KafkaTestUtils.getSingleRecord(consumer, "returns").value()).isEqualTo("a book");
            assertThat(consumer.assignment()).hasSize(2);
        }
    }
}
