package dev.seedlog.ci.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** The cases with Kafka's share consumer, on records of 100 bytes. Each poll accepts the records of the one before. */
final class Queues implements AutoCloseable {

    private static final byte[] VALUE = new byte[100];
    /** The backlog of all groups together. */
    private static final int RECORDS = 2_000_000;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);

    private final BrokerCluster cluster;
    private final String topic;
    private final List<KafkaShareConsumer<byte[], byte[]>> members = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private Queues(BrokerCluster cluster, int partitions) throws Exception {
        this.cluster = cluster;
        this.topic = cluster.createTopic(partitions);
    }

    /** Lets groups work off a backlog, after all of their members have joined. */
    static void drain(Measurement measurement, int consumers, int partitions, int groups) throws Exception {
        try (Queues queue = new Queues(measurement.brokers(), partitions)) {
            queue.join(consumers, partitions, groups);
            try (var producer = queue.cluster.producer(Map.of())) {
                for (int i = 0; i < RECORDS / groups; i++) {
                    producer.send(new ProducerRecord<>(queue.topic, VALUE));
                }
            }
            LongAdder polled = new LongAdder();
            measurement.begin();
            List<Future<?>> running = new ArrayList<>();
            queue.members.forEach(member -> running.add(queue.threads.submit(() -> {
                while (measurement.hasTimeLeft() && polled.sum() < RECORDS) {
                    polled.add(member.poll(POLL_TIMEOUT).count());
                }
            })));
            while (measurement.hasTimeLeft() && polled.sum() < RECORDS) {
                Thread.sleep(5);
            }
            measurement.record(Measure.RECORDS, polled.sum() / measurement.elapsedSeconds());
            measurement.record(Measure.CPU_PER_RECORD, 1e6 * measurement.cpuSeconds() / polled.sum());
            for (Future<?> each : running) {
                each.get();
            }
        }
    }

    /** Sends one record at a time, and measures the time until the broker has confirmed its acknowledgement. */
    static void endToEnd(Measurement measurement) throws Exception {
        try (Queues queue = new Queues(measurement.brokers(), 1);
                var producer = queue.cluster.producer(Map.of("linger.ms", 0))) {
            queue.join(1, 1, 1);
            var member = queue.members.get(0);
            List<Long> latenciesNanos = new ArrayList<>();
            do {
                long sentNanos = System.nanoTime();
                producer.send(new ProducerRecord<>(queue.topic, VALUE));
                if (member.poll(Duration.ofMinutes(1)).isEmpty()) {
                    throw new IllegalStateException("the share consumer has got no record for a minute");
                }
                member.commitSync().values().forEach(error -> error.ifPresent(failure -> {
                    throw failure;
                }));
                if (latenciesNanos.isEmpty()) {
                    measurement.begin();
                }
                latenciesNanos.add(System.nanoTime() - sentNanos);
            } while (measurement.hasTimeLeft());
            ClientLoads.recordOperations(measurement, latenciesNanos.subList(1, latenciesNanos.size()));
        }
    }

    /** Waits until each member has partitions, and each partition a member in each group. */
    private void join(int consumers, int partitions, int groups) throws Exception {
        List<String> ids = IntStream.range(0, groups).mapToObj(group -> topic + "-" + group).toList();
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        for (String id : ids) {
            cluster.admin().incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), List.of(earliest))).all().get();
            for (int i = 0; i < consumers; i++) {
                members.add(cluster.shareConsumer(Map.of("group.id", id)));
                members.getLast().subscribe(List.of(topic));
            }
        }
        BrokerCluster.await("all share consumers have their partitions", () -> {
            members.forEach(member -> member.poll(Duration.ZERO));
            Thread.sleep(100);
            return ids.stream().allMatch(id -> isAssigned(id, consumers, partitions));
        });
    }

    private boolean isAssigned(String id, int consumers, int partitions) {
        var assignments = cluster.admin().describeShareGroups(List.of(id)).describedGroups().get(id).toCompletionStage()
                .thenApply(group -> group.members().stream().map(each -> each.assignment().topicPartitions()).toList())
                .exceptionally(notYetCreated -> List.of()).toCompletableFuture().join();
        int assigned = assignments.stream().mapToInt(each -> each.size()).sum();
        return assignments.size() == consumers && assignments.stream().noneMatch(each -> each.isEmpty())
                && assigned == Math.max(consumers, partitions);
    }

    @Override
    public void close() throws Exception {
        List<Future<?>> closing = new ArrayList<>();
        members.forEach(member -> closing.add(threads.submit(() -> member.close())));
        threads.shutdown();
        for (Future<?> each : closing) {
            each.get();
        }
        cluster.deleteTopic(topic);
    }
}
