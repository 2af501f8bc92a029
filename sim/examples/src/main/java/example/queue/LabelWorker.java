package example.queue;

import example.Clients;
import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Prints the labels in a queue. Any number of workers can share a partition. */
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

    /** The fix: an outage is not the record's fault, so the worker keeps its lock and tries again. */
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
