package example.pipeline;

import example.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Produces a payout record for each approved claim, and commits the payouts and the consumed offsets in one Kafka
 * transaction. An exception crashes the process, which then restarts.
 */
class Payouts {

    static void run(String servers, String instance) throws Exception {
        var settings = Map.of("group.id", "payouts", "enable.auto.commit", false);
        try (var consumer = Clients.consumer(servers, "claims", settings);
                var producer = Clients.producer(servers, Map.of("transactional.id", instance))) {
            producer.initTransactions();
            while (true) {
                var claims = consumer.poll(Duration.ofSeconds(1));
                if (claims.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                for (var claim : claims) {
                    producer.send(new ProducerRecord<>("payouts", claim.key(), claim.value())).get();
                }
                // The fix: the payouts and the offsets are committed together, or not at all.
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                claims.partitions().forEach(each -> offsets.put(each, new OffsetAndMetadata(consumer.position(each))));
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction();
            }
        }
    }
}
