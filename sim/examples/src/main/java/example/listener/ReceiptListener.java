package example.listener;

import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/**
 * Produces a receipt for each payment record. The listener waits for the broker to acknowledge the receipt, because
 * Spring's listener container commits the payment's offset after the listener returns.
 */
@Component
@Profile("!faulty")
class ReceiptListener {

    private final KafkaTemplate<String, String> kafka;

    ReceiptListener(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    @KafkaListener(topics = "payments", groupId = "receipts", properties = "auto.offset.reset=earliest")
    void onPayment(String payment) {
        // The fix: the listener waits for the acknowledgement.
        kafka.send("receipts", payment).join();
    }
}
