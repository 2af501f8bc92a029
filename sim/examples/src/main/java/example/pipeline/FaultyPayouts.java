package example.pipeline;

import example.Clients;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Produces a payout record for each approved claim. An exception crashes the process, which then restarts. This version
 * is deliberately buggy: it uses no transaction, so a crash before the offset commit duplicates payouts.
 */
class FaultyPayouts {

    static void run(String servers, String instance) throws Exception {
        var settings = Map.of("group.id", "payouts", "enable.auto.commit", false);
        try (var consumer = Clients.consumer(servers, "claims", settings);
                var producer = Clients.producer(servers, Map.of("client.id", instance))) {
            while (true) {
                var claims = consumer.poll(Duration.ofSeconds(1));
                if (claims.isEmpty()) {
                    continue;
                }
                for (var claim : claims) {
                    producer.send(new ProducerRecord<>("payouts", claim.key(), claim.value())).get();
                }
                // The bug: the payouts are visible even if this commit never happens.
                consumer.commitSync();
            }
        }
    }
}
