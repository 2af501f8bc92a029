package example.queue;

import example.Clients;
import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * A share group consumer that prints a shipping label for each record. This version is deliberately buggy: it releases
 * the record after every printer failure, so a short outage exhausts the record's delivery attempts.
 */
class FaultyLabelWorker {

    static void run(String servers, Printer printer) throws InterruptedException {
        try (var consumer = Clients.shareConsumer(servers, "workers", "labels")) {
            while (true) {
                for (var label : consumer.poll(Duration.ofSeconds(1))) {
                    try {
                        printer.print(label.value());
                        consumer.acknowledge(label, AcknowledgeType.ACCEPT);
                    } catch (IOException e) {
                        // The bug: a released record is redelivered immediately, so a short outage uses up all five
                        // delivery attempts.
                        consumer.acknowledge(label, AcknowledgeType.RELEASE);
                    }
                }
            }
        }
    }
}
