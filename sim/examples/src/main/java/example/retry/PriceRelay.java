package example.retry;

import example.Clients;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes price changes from an outbox, and deletes each outbox entry once the broker acknowledges it. */
class PriceRelay {

    private static final Logger LOG = LoggerFactory.getLogger(PriceRelay.class);

    static void run(String servers, Outbox outbox) throws InterruptedException {
        // The fix: only the idempotent producer retries, and it never gives up.
        var settings = Map.of("request.timeout.ms", 2_000, "delivery.timeout.ms", Integer.MAX_VALUE);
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
                LOG.error("cannot publish {}", change.price(), error);
                System.exit(1);
            }
        });
    }
}
