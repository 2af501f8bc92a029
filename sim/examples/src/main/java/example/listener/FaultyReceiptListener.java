package example.listener;

import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/** Sends a receipt for each payment. The container commits a payment after the listener has returned. */
@Component
@Profile("faulty")
class FaultyReceiptListener {

    private final KafkaTemplate<String, String> kafka;

    FaultyReceiptListener(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    @KafkaListener(topics = "payments", groupId = "receipts", properties = "auto.offset.reset=earliest")
    void onPayment(String payment) {
        // The bug: the receipt is only in the producer's buffer when the listener returns.
        kafka.send("receipts", payment);
    }
}
