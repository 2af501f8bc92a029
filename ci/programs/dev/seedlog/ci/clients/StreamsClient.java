package dev.seedlog.ci.clients;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Two instances of a Kafka Streams application while instances and nodes are killed. With exactly_once_v2 each input
 * counts once: every count, total and joined record is there, in order, and none twice. With at_least_once none is
 * missing. Both group protocols must give the same results. Arguments: the bootstrap address, the folder of the node,
 * the processing guarantee, and the group protocol.
 */
public final class StreamsClient {

    private static final String APPLICATION = "application";
    private static final int PARTITIONS = 3;
    /** The repartition topic divides the topology in two. */
    private static final int TASKS = 2 * PARTITIONS;
    private static final int KEYS = 10;
    private static final int MANY = 500;
    /** Recent, so that retention does not delete the records. */
    private static final long FIRST_TIMESTAMP_MS = System.currentTimeMillis() - Duration.ofMinutes(1).toMillis();
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Node node;
    private final Admin admin;
    private final String guarantee;
    private final String protocol;
    private final Process[] instances = new Process[2];
    private int sent;

    private StreamsClient(Node node, Admin admin, String guarantee, String protocol) {
        this.node = node;
        this.admin = admin;
        this.guarantee = guarantee;
        this.protocol = protocol;
    }

    public static void main(String[] arguments) throws Exception {
        Node node = new Node(arguments[0], arguments[1]);
        try (Admin admin = Admin.create(node.properties())) {
            new StreamsClient(node, admin, arguments[2], arguments[3]).run();
        }
    }

    private void run() throws Exception {
        createTopics();
        if (protocol.equals("streams")) {
            GroupOverrides.shortenTimeouts(admin, APPLICATION, protocol);
            GroupOverrides.set(admin, APPLICATION, "streams.num.standby.replicas", "1");
        }
        start(0);
        start(1);
        try (var producer = new KafkaProducer<>(node.properties("acks", "all"), new StringSerializer(),
                new LongSerializer())) {
            awaitTasks(2);
            send(producer, MANY);
            // The other instance has to take over the records in flight, and then the restarted node has to recover
            // them.
            instances[0].destroyForcibly().waitFor();
            send(producer, MANY);
            awaitTasks(1);
            start(0);
            Process restart = protocol.equals("streams") ? node.beginKill(describe().coordinator().id())
                    : node.beginRestart("kill");
            send(producer, MANY);
            Check.equal(0, restart.waitFor(), "status of a restart by kill");
            awaitTasks(2);
            send(producer, MANY);
            instances[1].destroyForcibly().waitFor();
            start(1);
            send(producer, MANY);
            producer.flush();
        }
        boolean exactly = guarantee.startsWith("exactly");
        for (String topic : List.of(StreamsInstance.TOTALS, StreamsInstance.COUNTS, StreamsInstance.JOINED)) {
            Map<String, List<Long>> expected = expected(topic);
            compare(topic, expected, read(topic, expected, exactly), exactly);
        }
        for (Process instance : instances) {
            instance.destroy();
            Check.equal(143, instance.waitFor(), "status of an instance that was stopped");
        }
        Check.done("Kafka Streams, " + guarantee + ", " + protocol + " protocol: counts, totals and joins of " + sent
                + " records " + (exactly ? "exactly once" : "at least once")
                + ", through kills of both instances and of the node");
    }

    private void createTopics() throws Exception {
        try (var producer = new KafkaProducer<>(node.properties("acks", "all"), new StringSerializer(),
                new LongSerializer())) {
            admin.createTopics(List.of(StreamsInstance.NUMBERS, StreamsInstance.NAMES, StreamsInstance.COUNTS,
                    StreamsInstance.JOINED, StreamsInstance.TOTALS).stream()
                    .map(name -> new NewTopic(name, Optional.of(PARTITIONS), Optional.empty())).toList()).all().get();
            for (int key = 0; key < KEYS; key++) {
                producer.send(new ProducerRecord<>(StreamsInstance.NAMES, null, timestamp(-1), key(key), key + 1L))
                        .get();
            }
        }
    }

    private void start(int instance) throws IOException {
        String name = "streams-" + instance;
        instances[instance] =
                node.start(name, Node.java(StreamsInstance.class, node.bootstrap(), APPLICATION, guarantee,
                        protocol, node.folder() + "/" + name + "-state"));
    }

    /** Waits until a streams group (KIP-1071) is stable, and each member has each task, active or standby. */
    private void awaitTasks(int members) throws Exception {
        if (protocol.equals("streams")) {
            Check.eventually(List.of(GroupState.STABLE, members, TASKS, (members - 1) * TASKS), PATIENCE, () -> {
                StreamsGroupDescription group = describe();
                return List.of(group.groupState(), group.members().size(),
                        count(group, StreamsGroupMemberAssignment::activeTasks),
                        count(group, StreamsGroupMemberAssignment::standbyTasks));
            }, "state, members, active tasks and standby tasks");
        }
    }

    private StreamsGroupDescription describe() throws Exception {
        return admin.describeStreamsGroups(List.of(APPLICATION)).all().get().get(APPLICATION);
    }

    private static int count(StreamsGroupDescription group,
            Function<StreamsGroupMemberAssignment, List<StreamsGroupMemberAssignment.TaskIds>> role) {
        return group.members().stream().flatMap(member -> role.apply(member.assignment()).stream())
                .mapToInt(tasks -> tasks.partitions().size()).sum();
    }

    private void send(KafkaProducer<String, Long> producer, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>(StreamsInstance.NUMBERS, null, timestamp(sent), key(sent), (long) sent));
            sent++;
            Thread.sleep(4);
        }
    }

    private static String key(int number) {
        return "key-" + number % KEYS;
    }

    private static long timestamp(int number) {
        return FIRST_TIMESTAMP_MS + 10L * number;
    }

    /** The expected values of each key, in order, if each input counts once. */
    private Map<String, List<Long>> expected(String topic) {
        Map<String, List<Long>> expected = new TreeMap<>();
        for (int number = 0; number < sent; number++) {
            boolean counts = topic.equals(StreamsInstance.COUNTS);
            long window = timestamp(number) / StreamsInstance.WINDOW_MS * StreamsInstance.WINDOW_MS;
            List<Long> values = expected.computeIfAbsent(counts ? key(number) + "@" + window : key(number),
                    unseen -> new ArrayList<>());
            long last = values.isEmpty() ? 0 : values.getLast();
            values.add(counts ? last + 1 : topic.equals(StreamsInstance.TOTALS) ? last + number
                    : number * (number % KEYS + 1L));
        }
        return expected;
    }

    /** Reads until all expected values are there, and a moment longer. */
    private Map<String, List<Long>> read(String topic, Map<String, List<Long>> expected, boolean exactly) {
        Map<String, List<Long>> values = new TreeMap<>();
        try (var consumer = new KafkaConsumer<>(node.properties("isolation.level", "read_committed"),
                new StringDeserializer(), new LongDeserializer())) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                partitions.add(new TopicPartition(topic, partition));
            }
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            for (int quiet = 0; quiet < 5 && System.nanoTime() < deadline;) {
                var records = consumer.poll(Duration.ofMillis(200));
                for (ConsumerRecord<String, Long> record : records) {
                    values.computeIfAbsent(record.key(), unseen -> new ArrayList<>()).add(record.value());
                }
                quiet = records.isEmpty() && isComplete(topic, expected, values, exactly) ? quiet + 1 : 0;
            }
        }
        return values;
    }

    private static boolean isComplete(String topic, Map<String, List<Long>> expected, Map<String, List<Long>> read,
            boolean exactly) {
        return expected.entrySet().stream().allMatch(each -> {
            List<Long> found = read.getOrDefault(each.getKey(), List.of());
            return exactly ? found.size() >= each.getValue().size() : isCovered(topic, each.getValue(), found);
        });
    }

    /**
     * With at_least_once, a record may be processed again, so totals and counts may be too large, but not too small.
     */
    private static boolean isCovered(String topic, List<Long> expected, List<Long> found) {
        return topic.equals(StreamsInstance.JOINED) ? found.containsAll(expected) : !found.isEmpty()
                && found.getLast() >= expected.getLast();
    }

    private static void compare(String topic, Map<String, List<Long>> expected, Map<String, List<Long>> read,
            boolean exactly) {
        Check.equal(expected.keySet(), read.keySet(), "keys of " + topic);
        expected.forEach((key, values) -> {
            List<Long> found = read.get(key);
            if (exactly) {
                Check.equal(values, found, "values of " + key + " in " + topic);
            } else {
                Check.that(isCovered(topic, values, found), "values of " + key + " are missing in " + topic + ": "
                        + found);
            }
        });
    }
}
