package example.queue;

import example.Clients;
import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * A share group consumer that prints a shipping label for each record. Any number of workers can consume the same
 * partition.
 */
class LabelWorker {

    static void run(String servers, Printer printer) throws InterruptedException {
        try (var consumer = Clients.shareConsumer(servers, "workers", "labels")) {
            while (true) {
                for (var label : consumer.poll(Duration.ofSeconds(1))) {
                    print(printer, label.value());
                    consumer.acknowledge(label, AcknowledgeType.ACCEPT);
                }
            }
        }
    }

    /** The fix: during a printer outage, the worker keeps the record's acquisition lock and retries. */
    private static void print(Printer printer, String label) throws InterruptedException {
        while (true) {
            try {
                printer.print(label);
                return;
            } catch (IOException e) {
                Thread.sleep(100);
            }
        }
    }
}
