package dev.seedlog.sim.driver;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.cluster.ClientProgram;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The base class of simulated and real test clusters. Implements the operations that need only committed metadata and
 * admin requests.
 *
 * @param <N> the type of the nodes
 */
abstract class AbstractCluster<N extends ClusterNode> implements ClusterDriver {

    /** The time limit of every method that waits. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String OFFSETS_TOPIC = "__consumer_offsets";
    private static final long CALL_TIMEOUT_NANOS = Duration.ofSeconds(45).toNanos();
    private static final ClientSettings ADMIN = new ClientSettings(
            "test-admin",
            Duration.ofSeconds(15).toNanos(),
            Duration.ofMillis(10).toNanos(),
            Duration.ofMillis(500).toNanos(),
            Map.of());

    private final int defaultReplicationFactor;

    AbstractCluster(Topology topology) {
        defaultReplicationFactor = topology.defaultReplicationFactor();
    }

    @Override
    public abstract List<N> nodes();

    /** Starts a client process with one shard, and returns the action that ends it. */
    abstract Runnable runClient(NodeProgram program);

    /** Creates the failure of an expectation, with everything that this world knows about the cause. */
    abstract ClusterFailure failure(String expected, String actual);

    @Override
    public String bootstrapServers() {
        return brokerAddresses().stream().map(HostPort::toString).collect(Collectors.joining(","));
    }

    /** The addresses of {@link #bootstrapServers}. */
    public List<HostPort> brokerAddresses() {
        return brokers().stream().map(ClusterNode::address).toList();
    }

    @Override
    public List<N> brokers() {
        return nodes().stream().filter(ClusterNode::isBroker).toList();
    }

    @Override
    public List<N> controllers() {
        return nodes().stream().filter(ClusterNode::isController).toList();
    }

    @Override
    public N node(int id) {
        return nodes().stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + id + ", only " + nodes()));
    }

    @Override
    public N leaderOf(String topic, int partition) {
        AtomicReference<N> leader = new AtomicReference<>();
        awaitUntil(
                topic + "-" + partition + " has a leader that is serving requests",
                () -> {
                    PartitionImage image = partitionImage(topic, partition);
                    if (image == null || !image.hasLeader()) {
                        return false;
                    }
                    leader.set(node(image.leader()));
                    return node(image.leader()).isServing();
                },
                () -> Objects.toString(partitionImage(topic, partition), "the partition does not exist"));
        return Objects.requireNonNull(leader.get());
    }

    @Override
    public List<N> followersOf(String topic, int partition) {
        int leader = leaderOf(topic, partition).id();
        return Objects.requireNonNull(partitionImage(topic, partition)).replicas().stream()
                .filter(id -> id != leader)
                .map(this::node)
                .toList();
    }

    @Override
    public List<Integer> isrOf(String topic, int partition) {
        PartitionImage image = partitionImage(topic, partition);
        return image == null ? List.of() : image.isr().stream().sorted().toList();
    }

    /** Returns the current state of a topic, or null if the topic does not exist. */
    @Nullable TopicImage topicImage(String name) {
        return metadata().topics().topic(name);
    }

    private @Nullable PartitionImage partitionImage(String topic, int partition) {
        TopicImage image = topicImage(topic);
        return image == null ? null : image.partition(partition);
    }

    @Override
    public N coordinatorOf(String group) {
        if (topicImage(OFFSETS_TOPIC) == null) {
            // The first search for a coordinator creates the topic.
            call(GroupCalls.describe(group));
        }
        int partitions = awaitTopic(OFFSETS_TOPIC).partitionCount();
        return leaderOf(OFFSETS_TOPIC, CoordinatorRuntime.partitionFor(group, partitions));
    }

    private TopicImage awaitTopic(String name) {
        AtomicReference<TopicImage> topic = new AtomicReference<>();
        awaitUntil("topic " + name + " exists", () -> {
            topic.set(topicImage(name));
            return topic.get() != null;
        });
        return Objects.requireNonNull(topic.get());
    }

    @Override
    public Uuid createTopic(TopicSpec topic) {
        AdminResult<Uuid> created = call(TopicCalls.create(topic.toRequest(defaultReplicationFactor)));
        boolean wasRetried = created.error() == ErrorCode.TOPIC_ALREADY_EXISTS && !created.isCertain();
        if (!created.isOk() && !wasRetried) {
            throw failure("topic " + topic.name() + " is created", created.error() + ": " + created.message());
        }
        List<AdminCall<Long>> offsets = IntStream.range(0, topic.partitionCount())
                .mapToObj(index -> RecordCalls.offset(new TopicPartition(topic.name(), index), RecordCalls.EARLIEST))
                .toList();
        awaitUntil(
                "all leaders of " + topic.name() + " serve it",
                () -> callAll(offsets).stream().allMatch(AdminResult::isOk));
        return awaitTopic(topic.name()).id();
    }

    /**
     * Sends a request from a new admin client, retries it as Kafka's admin client does, and waits for the result.
     *
     * @param call a request from one of the classes {@code …Calls} in {@code dev.seedlog.client}
     */
    public <T> AdminResult<T> call(AdminCall<T> call) {
        return callAll(List.of(call)).get(0);
    }

    private <T> List<AdminResult<T>> callAll(List<AdminCall<T>> calls) {
        List<PendingAdminCall<T>> pending = calls.stream().map(PendingAdminCall::new).toList();
        Runnable end = runClient(new ClientProgram(brokerAddresses(), ADMIN, (env, client) -> {
            AdminClient admin = new AdminClient(env, client, CALL_TIMEOUT_NANOS);
            pending.forEach(each -> each.sendWith(admin));
        }));
        try {
            awaitUntil(
                    "a response to " + calls.get(0).api(),
                    () -> pending.stream().allMatch(each -> each.result() != null));
        } finally {
            end.run();
        }
        return pending.stream().map(each -> Objects.requireNonNull(each.result())).toList();
    }

    @Override
    public void awaitServing() {
        awaitUntil("all running nodes serve", () -> notServing().isEmpty(), () -> notServing() + " do not");
    }

    private List<N> notServing() {
        return nodes().stream().filter(node -> node.isRunning() && !node.isServing()).toList();
    }
}
