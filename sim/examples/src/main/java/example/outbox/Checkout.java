package example.outbox;

import example.Clients;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Stores each order together with an outbox entry in one database transaction, and publishes the outbox entries to
 * Kafka at least once.
 */
class Checkout {

    static void run(String servers, String url) throws Exception {
        var settings = Map.of("group.id", "checkout", "enable.auto.commit", false);
        try (var consumer = Clients.consumer(servers, "carts", settings);
                var producer = Clients.producer(servers, Map.of());
                var orders = new OrderStore(url)) {
            while (true) {
                for (var cart : consumer.poll(Duration.ofSeconds(1))) {
                    if (orders.addIfNew(cart.value())) {
                        orders.addToOutbox(cart.value());
                        orders.commit();
                    }
                }
                consumer.commitSync();
                for (String id : orders.outbox()) {
                    producer.send(new ProducerRecord<>("orders", id)).get();
                    orders.removeFromOutbox(id);
                    orders.commit();
                }
            }
        }
    }
}
