package example.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.EmbeddedSeedlog;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

/** Spring Boot's KafkaTemplate and Kafka listener connect to an embedded cluster. */
@SpringBootTest
@EmbeddedSeedlog(topics = "orders")
class ShopTest {

    @Test
    void theListenerGetsAnOrder(@Autowired KafkaTemplate<String, String> kafka, @Autowired Shop shop) throws Exception {
        kafka.send("orders", "a book");

        assertThat(shop.nextOrder()).isEqualTo("a book");
    }
}
