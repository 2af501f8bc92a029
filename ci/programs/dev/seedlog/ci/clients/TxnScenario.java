package dev.seedlog.ci.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Two members of a group copy records in transactions while the node is stopped and started, then killed and started.
 * Consumers of committed records see each record once, in the order of its key. One member always has the classic
 * protocol, so the group may be mixed.
 */
final class TxnScenario {

    static final int KEYS = 10;
    private static final String INPUT = "java-input";
    private static final String OUTPUT = "java-output";
    private static final int PARTITIONS = 3;
    private static final int MANY = 300;
    private static final Duration MAX_STALL = Duration.ofSeconds(60);

    private final Node node;
    private final Admin admin;
    private final String protocol;
    private int sent;

    TxnScenario(Node node, Admin admin, String protocol) {
        this.node = node;
        this.admin = admin;
        this.protocol = protocol;
    }

    void run() throws Exception {
        admin.createTopics(List.of(INPUT, OUTPUT).stream()
                .map(name -> new NewTopic(name, Optional.of(PARTITIONS), Optional.empty())).toList()).all().get();
        copyThroughRestarts();
    }

    private KafkaProducer<String, String> producer(Object... more) {
        return new KafkaProducer<>(node.properties(more), new StringSerializer(), new StringSerializer());
    }

    private void copyThroughRestarts() throws Exception {
        List<Copier> copiers = List.of(new Copier(node, "java-copier-0", INPUT, OUTPUT, "classic"),
                new Copier(node, "java-copier-1", INPUT, OUTPUT, protocol));
        List<Thread> threads = copiers.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        try (var producer = producer("acks", "all", "linger.ms", "2")) {
            for (String how : List.of("term", "kill")) {
                send(producer, MANY);
                Process restart = node.beginRestart(how);
                while (restart.isAlive()) {
                    send(producer, 1);
                }
                Check.equal(0, restart.exitValue(), "status of a restart by " + how);
                send(producer, MANY);
            }
            producer.flush();
        }
        List<ConsumerRecord<String, String>> read = read(node, OUTPUT, PARTITIONS, "read_committed", sent);
        copiers.forEach(Copier::end);
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(30));
        }
        for (Copier copier : copiers) {
            if (copier.failure() != null) {
                throw new ExecutionException("a copier failed", copier.failure());
            }
        }
        expectEachOnce(read, sent);
        Check.equal(sent, read(node, OUTPUT, PARTITIONS, "read_committed", sent).size(),
                "committed records, after the copiers have ended");
        Check.done("copied " + sent + " records exactly once through a stop and a kill, in "
                + copiers.stream().mapToInt(Copier::committed).sum() + " transactions; "
                + copiers.stream().mapToInt(Copier::aborted).sum() + " were aborted");
    }

    private void send(KafkaProducer<String, String> producer, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>(INPUT, "key-" + sent % KEYS, String.valueOf(sent)));
            sent++;
            Thread.sleep(2);
        }
    }

    /** Reads a topic until it has this many records or its writers have stalled, and a moment longer. */
    static List<ConsumerRecord<String, String>> read(Node node, String topic, int partitionCount, String isolation,
            int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(node.properties("isolation.level", isolation, "fetch.max.wait.ms",
                "100"), new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (int partition = 0; partition < partitionCount; partition++) {
                partitions.add(new TopicPartition(topic, partition));
            }
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long lastRecordNanos = System.nanoTime();
            while (records.size() < count && System.nanoTime() - lastRecordNanos < MAX_STALL.toNanos()) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    records.add(record);
                    lastRecordNanos = System.nanoTime();
                }
            }
            consumer.poll(Duration.ofMillis(200)).forEach(records::add);
        }
        return records;
    }

    static void expectEachOnce(List<ConsumerRecord<String, String>> records, int sent) {
        Map<String, Integer> next = new TreeMap<>();
        for (ConsumerRecord<String, String> record : records) {
            int number = Integer.parseInt(record.value());
            int expected = next.getOrDefault(record.key(), number % KEYS);
            Check.equal(expected, number, "next copy of " + record.key());
            next.put(record.key(), number + KEYS);
        }
        Check.equal(sent, records.size(), "copies of " + sent + " records");
    }
}
