package example.queue;

import example.Clients;
import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Prints the labels in a queue. Any number of workers can share a partition. */
class FaultyLabelWorker {

    static void run(String servers, Printer printer) throws InterruptedException {
        try (var consumer = Clients.shareConsumer(servers, "workers", "labels")) {
            while (true) {
                for (var label : consumer.poll(Duration.ofSeconds(1))) {
                    try {
                        printer.print(label.value());
                        consumer.acknowledge(label, AcknowledgeType.ACCEPT);
                    } catch (IOException e) {
                        // The bug: the record returns immediately, so a short outage uses up all of its five
                        // deliveries.
                        consumer.acknowledge(label, AcknowledgeType.RELEASE);
                    }
                }
            }
        }
    }
}
