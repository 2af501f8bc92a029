package example.listener;

import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/** Sends a receipt for each payment. The container commits a payment after the listener has returned. */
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
