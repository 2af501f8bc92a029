package example.outbox;

import example.Clients;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Stores an order in the database for each cart record, and then publishes the order to Kafka. This version is
 * deliberately buggy: after a crash between the two steps, the order is never published.
 */
class FaultyCheckout {

    static void run(String servers, String url) throws Exception {
        var settings = Map.of("group.id", "checkout", "enable.auto.commit", false);
        try (var consumer = Clients.consumer(servers, "carts", settings);
                var producer = Clients.producer(servers, Map.of());
                var orders = new OrderStore(url)) {
            while (true) {
                for (var cart : consumer.poll(Duration.ofSeconds(1))) {
                    if (orders.addIfNew(cart.value())) {
                        orders.commit();
                        // The bug: after a crash here, the order already exists, so it is never published.
                        producer.send(new ProducerRecord<>("orders", cart.value())).get();
                    }
                }
                consumer.commitSync();
            }
        }
    }
}
