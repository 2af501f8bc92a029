package dev.seedlog.ci.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The application in {@link HostedMigrationCheck}: a producer that aborts every third transaction, and a consumer
 * group. Each client can be stopped and started against another cluster. Stopping a client rethrows its failure.
 */
final class OrderClients {

    private static final int RECORDS_PER_TRANSACTION = 20;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private final Set<String> aborted = ConcurrentHashMap.newKeySet();
    private final Set<String> consumed = ConcurrentHashMap.newKeySet();
    private final AtomicLong duplicates = new AtomicLong();
    private int transactions;
    private volatile boolean isProducing;
    private volatile boolean isConsuming;
    private CompletableFuture<Void> producing;
    private CompletableFuture<Void> consuming;

    void startProducer(Path properties) {
        isProducing = true;
        producing = startThread(() -> produce(new HashMap<>(CheckFiles.readProperties(properties))));
    }

    void stopProducer() {
        isProducing = false;
        producing.join();
    }

    void startConsumer(Path properties) {
        isConsuming = true;
        consuming = startThread(() -> consume(new HashMap<>(CheckFiles.readProperties(properties))));
    }

    void stopConsumer() {
        isConsuming = false;
        consuming.join();
    }

    boolean hasConsumedAll() {
        return consumed.containsAll(committed);
    }

    boolean hasConsumedAborted() {
        return aborted.stream().anyMatch(consumed::contains);
    }

    String summary() {
        return "%d records committed, %d aborted, %d consumed, %s received again".formatted(committed.size(),
                aborted.size(), consumed.size(), duplicates);
    }

    private static CompletableFuture<Void> startThread(Runnable client) {
        return CompletableFuture.runAsync(client, task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void produce(Map<String, Object> settings) {
        settings.put("transactional.id", "shop");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            while (isProducing) {
                List<String> orders = IntStream.range(0, RECORDS_PER_TRANSACTION)
                        .mapToObj(index -> "order-" + transactions + "-" + index).toList();
                producer.beginTransaction();
                orders.forEach(order -> producer.send(new ProducerRecord<>("orders", order, order)));
                producer.flush();
                if (++transactions % 3 == 0) {
                    producer.abortTransaction();
                    aborted.addAll(orders);
                } else {
                    producer.commitTransaction();
                    committed.addAll(orders);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private void consume(Map<String, Object> settings) {
        settings.putAll(
                Map.of("group.id", "billing", "isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (isConsuming) {
                consumer.poll(PAUSE).forEach(record -> {
                    if (!consumed.add(record.value())) {
                        duplicates.incrementAndGet();
                    }
                });
            }
        }
    }
}
