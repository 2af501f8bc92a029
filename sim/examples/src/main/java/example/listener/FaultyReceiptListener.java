package example.listener;

import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/**
 * Produces a receipt for each payment record. This version is deliberately buggy: it returns before the broker
 * acknowledges the receipt, so Spring's listener container can commit the payment's offset too early.
 */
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
