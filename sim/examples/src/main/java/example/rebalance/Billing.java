package example.rebalance;

import example.Clients;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes an invoice to the database for each order record. An atomic insert prevents a redelivered order from being
 * billed twice.
 */
class Billing {

    private static final Logger LOG = LoggerFactory.getLogger(Billing.class);

    static void run(String servers, Invoices invoices) throws InterruptedException {
        var settings = Map.of("group.id", "billing", "enable.auto.commit", false);
        try (var consumer = Clients.consumer(servers, "orders", settings)) {
            while (true) {
                for (var order : consumer.poll(Duration.ofSeconds(1))) {
                    // The fix: insert atomically, because an evicted consumer still processes its last poll.
                    if (invoices.insertIfAbsent(order.value())) {
                        LOG.info("billed {}", order.value());
                    }
                }
                consumer.commitSync();
            }
        }
    }
}
