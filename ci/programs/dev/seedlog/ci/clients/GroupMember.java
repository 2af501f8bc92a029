package dev.seedlog.ci.clients;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A member of a {@link LiveGroup} with the Java client. It commits after each poll, and leaves when its standard input
 * has a line. Arguments: the bootstrap addresses, the folder of the cluster, the member's name, a topic or a pattern
 * that begins with ^, and settings as NAME=VALUE.
 */
public final class GroupMember implements ConsumerRebalanceListener {

    private final GroupHistory history;
    private final String name;
    private boolean isClosing;

    private GroupMember(GroupHistory history, String name) {
        this.history = history;
        this.name = name;
    }

    public static void main(String[] arguments) throws IOException {
        Node node = new Node(arguments[0], arguments[1]);
        Map<String, Object> properties = node.properties(Arrays.stream(arguments).skip(4)
                .flatMap(setting -> Arrays.stream(setting.split("=", 2))).toArray());
        new GroupMember(new GroupHistory(node), arguments[2]).run(properties, arguments[3]);
    }

    private void run(Map<String, Object> properties, String topics) throws IOException {
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            if (topics.startsWith("^")) {
                consumer.subscribe(new SubscriptionPattern(topics), this);
            } else {
                consumer.subscribe(List.of(topics), this);
            }
            while (System.in.available() == 0) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                records.forEach(record -> log("read", record.topic() + "-" + record.partition(), record.offset()));
                if (!records.isEmpty()) {
                    commit(consumer, records);
                }
            }
            isClosing = true;
        }
    }

    private void commit(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records) {
        try {
            consumer.commitSync(records.nextOffsets());
            records.nextOffsets().forEach((partition, next) -> log("committed", partition, next.offset()));
        } catch (CommitFailedException | RebalanceInProgressException e) {
            System.out.println("the next owner reads these records again: " + e);
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> log("assigned", partition));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> log("revoked", partition));
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        // A classic member that is closed during a rebalance reports its partitions as lost, although it is not fenced.
        partitions.forEach(partition -> log(isClosing ? "revoked" : "lost", partition));
    }

    private void log(Object... words) {
        history.append(name + " " + String.join(" ", Arrays.stream(words).map(String::valueOf).toList()));
    }
}
