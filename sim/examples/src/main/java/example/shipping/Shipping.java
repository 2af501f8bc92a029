package example.shipping;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ships each order, and then commits its offset. After a crash between the two steps, the order is shipped again. */
public final class Shipping {

    private static final Logger LOG = LoggerFactory.getLogger(Shipping.class);

    private Shipping() {
    }

    public static void run(String bootstrapServers, Consumer<String> warehouse) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrapServers, "group.id", "shipping",
                "auto.offset.reset", "earliest", "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                var orders = consumer.poll(Duration.ofSeconds(1));
                for (var order : orders) {
                    warehouse.accept(order.value());
                    LOG.info("shipped {}", order.value());
                }
                if (!orders.isEmpty()) {
                    consumer.commitSync();
                }
            }
        }
    }
}
