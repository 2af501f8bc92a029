package example.retry;

import example.Clients;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes price changes from an outbox, and deletes each outbox entry once the broker acknowledges it. This version
 * is deliberately buggy: it retries failed sends itself, which can reorder a product's price changes.
 */
class FaultyPriceRelay {

    private static final Logger LOG = LoggerFactory.getLogger(FaultyPriceRelay.class);

    static void run(String servers, Outbox outbox) throws InterruptedException {
        var settings = Map.of("request.timeout.ms", 2_000, "delivery.timeout.ms", 3_000);
        try (var producer = Clients.producer(servers, settings)) {
            int lastId = 0;
            while (true) {
                for (Outbox.Change change : outbox.after(lastId)) {
                    send(producer, outbox, change);
                    lastId = change.id();
                }
                Thread.sleep(100);
            }
        }
    }

    private static void send(Producer<String, String> producer, Outbox outbox, Outbox.Change change) {
        producer.send(new ProducerRecord<>("prices", change.product(), change.price()), (metadata, error) -> {
            if (error == null) {
                outbox.delete(change);
            } else {
                // The bug: the retry is queued behind later price changes for the same product.
                LOG.warn("retrying {}", change.price(), error);
                send(producer, outbox, change);
            }
        });
    }
}
