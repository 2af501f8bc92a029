package example.rebalance;

import example.Clients;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes an invoice to the database for each order record, unless the invoice already exists. This version is
 * deliberately buggy: if a rebalance occurs between the check and the insert, two consumers can bill the same order.
 */
class FaultyBilling {

    private static final Logger LOG = LoggerFactory.getLogger(FaultyBilling.class);

    static void run(String servers, Invoices invoices) throws InterruptedException {
        var settings = Map.of("group.id", "billing", "enable.auto.commit", false);
        try (var consumer = Clients.consumer(servers, "orders", settings)) {
            while (true) {
                for (var order : consumer.poll(Duration.ofSeconds(1))) {
                    // The bug: a rebalance can move the partition between the check and the insert.
                    if (!invoices.exists(order.value())) {
                        invoices.insert(order.value());
                        LOG.info("billed {}", order.value());
                    }
                }
                consumer.commitSync();
            }
        }
    }
}
