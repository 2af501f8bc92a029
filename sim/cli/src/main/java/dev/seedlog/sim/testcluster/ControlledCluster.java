package dev.seedlog.sim.testcluster;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterSpec;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.RealClusterNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.rule.Interception;
import dev.seedlog.sim.rule.JsonFields;
import dev.seedlog.sim.rule.RequestRule;
import dev.seedlog.sim.rule.RuleAction;
import dev.seedlog.sim.rule.RuleSet;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The real brokers of {@code seedlog test-cluster}, and the state of the test that is using them. A reset ends that
 * test, together with its waits, background writes and random faults.
 *
 * <p>Any thread may use the cluster. Changes to the brokers' processes synchronize on this object, and waits do not.
 */
final class ControlledCluster implements AutoCloseable {

    static final int DEFAULT_TIMEOUT_MS = 60_000;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final long MAX_HISTORY_LAG_NANOS = Nanos.ofSeconds(6);
    /** Failure detection and retry intervals that a test would otherwise wait for. */
    private static final Map<String, String> TIMEOUTS = Map.of(
            "replica.fetch.backoff.ms", "50",
            "replica.fetch.wait.max.ms", "100",
            "replica.lag.time.max.ms", "5000",
            "group.consumer.heartbeat.interval.ms", "500",
            "group.consumer.assignment.interval.ms", "0",
            "group.share.heartbeat.interval.ms", "500",
            "transaction.abort.timed.out.transaction.cleanup.interval.ms", "500",
            "log.segment.delete.delay.ms", "1000");

    private final ClusterSpec spec;
    private final ClientAddresses addresses;
    private final RuleSet rules = new RuleSet();
    private final ClusterRegistry registry = new ClusterRegistry();
    private final RealCluster driver;
    /** The current test's history. Null while the brokers start. */
    private volatile @Nullable TestHistory history;
    /** The current test's client. */
    private volatile ControlClient client;

    /** Starts the brokers, and waits until they are serving and the topics exist. */
    ControlledCluster(ClusterSpec spec, ClientAddresses addresses) {
        this.spec = spec;
        this.addresses = addresses;
        RealCluster.Builder builder = ClusterDriver.real().configs(ClusterSpec.REAL_TIMEOUTS).configs(TIMEOUTS);
        new ClusterSpec(spec.brokers(), List.of(), spec.partitions(), spec.config()).applyTo(builder);
        addresses.applyTo(builder, spec.config());
        driver = builder.decorate(this::decorate).start();
        client = new ControlClient(driver);
        try {
            addresses.security().createScramUsers(driver, client);
            beginTest();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private NodeProgram decorate(RealCluster starting, RealClusterNode node, NodeProgram broker) {
        NodeProgram intercepted = new Interception(rules, starting::metadata, new ClientSteps(() -> history))
                .applyTo(node.id(), broker, addresses::isFromApplication);
        BrokerProbes probes = new BrokerProbes(TestHistory.nameOf(node), () -> history);
        return intercepted.wrappedBy((env, control) -> intercepted.createShard(
                probes.in(ProtocolCheckNetwork.wrap(env, addresses, () -> history)), control));
    }

    private void beginTest() {
        history = new TestHistory(driver::metadata);
        createTopics(spec.topics().stream().map(name -> TopicSpec.named(name).partitions(spec.partitions())).toList());
        // This creates the offsets topic in the background. Clients back off for up to a second if it is missing.
        client.send(GroupCalls.describe("test-cluster"));
    }

    /** Creates topics unless they exist, and waits until all their leaders are serving them. */
    void createTopics(List<TopicSpec> topics) {
        int replicas = Topology.combined(spec.brokers()).defaultReplicationFactor();
        for (TopicSpec topic : topics) {
            String action = "create topic '" + topic.name() + "'";
            client.callAll(action, List.of(TopicCalls.create(topic.toRequest(replicas))),
                    ErrorCode.TOPIC_ALREADY_EXISTS);
            client.callAll(action, IntStream.range(0, topic.partitionCount()).mapToObj(
                    index -> RecordCalls.offset(new TopicPartition(topic.name(), index), RecordCalls.EARLIEST))
                    .toList());
        }
    }

    /**
     * Ends all faults, and deletes all topics and ACLs. Deleting the coordinators' topics removes all groups and
     * transactions, even if they are still in use. Producer ids are never reused, so a client from an earlier test
     * cannot make a new producer's records look like duplicates.
     */
    synchronized void reset() {
        rules.clear();
        // A client that is still running would otherwise auto-create its topics again.
        rules.add(new JsonFields(new JsonObject().put("action", RuleAction.DISCONNECT.id())
                .put("times", (long) RequestRule.UNLIMITED), RequestRule.FIELDS));
        client.close();
        client = new ControlClient(driver);
        try {
            driver.checkExits();
        } finally {
            driver.recover();
            deleteTopics();
            registry.reset();
            TestClusterSecurity.deleteAcls(driver, client);
            beginTest();
            rules.clear();
        }
    }

    private void deleteTopics() {
        List<Uuid> ids = driver.metadata().topics().byId().values().stream().map(TopicImage::id).toList();
        client.callAll("delete the topics", ids.stream().map(TopicCalls::delete).toList(), ErrorCode.UNKNOWN_TOPIC_ID);
        driver.awaitUntil("all brokers have deleted the topics", () -> driver.nodes().stream()
                .allMatch(node -> ids.stream().allMatch(id -> node.metadata().topics().topic(id) == null)));
    }

    /**
     * Waits until the history has all records that clients were told about. Gives up after a failover's time, because
     * a fault may keep those records from ever being committed.
     */
    void awaitHistory() {
        long deadlineNanos = System.nanoTime() + MAX_HISTORY_LAG_NANOS;
        driver.awaitUntil(() -> history().isUpToDate() || System.nanoTime() - deadlineNanos >= 0);
    }

    /**
     * Waits until {@code obstacle} returns null. A non-null result describes the unmet condition.
     *
     * @throws WaitTimeout if that takes longer than the timeout
     */
    void await(int timeoutMs, Supplier<@Nullable String> obstacle) {
        ControlClient owner = client;
        long deadlineNanos = System.nanoTime() + Nanos.ofMillis(timeoutMs);
        while (true) {
            long startNanos = System.nanoTime();
            String found = obstacle.get();
            if (found == null) {
                return;
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw new WaitTimeout(found + ".");
            }
            // Reading a large history blocks the brokers, so they get at least as much time.
            driver.runFor(POLL.plusNanos(System.nanoTime() - startNanos));
            owner.requireOpen();
        }
    }

    /** Waits for at most the request's {@code timeout_ms}. */
    void await(JsonFields request, Supplier<@Nullable String> obstacle) {
        await(request.integer("timeout_ms", 0, DEFAULT_TIMEOUT_MS), obstacle);
    }

    JsonObject describe() {
        return addresses.describe().put("schema_registry_url", registry.url())
                .put("brokers", driver.nodes().stream().map(this::describe).toList());
    }

    JsonObject describe(RealClusterNode node) {
        return new JsonObject().put("id", node.id()).put("address", addresses.advertised(node.id()).toString())
                .put("running", node.isRunning());
    }

    int defaultPartitions() {
        return spec.partitions();
    }

    RealCluster driver() {
        return driver;
    }

    ClusterRegistry registry() {
        return registry;
    }

    RuleSet rules() {
        return rules;
    }

    ControlClient client() {
        return client;
    }

    TestHistory history() {
        return requireNonNull(history);
    }

    @Override
    public synchronized void close() {
        registry.close();
        client.close();
        driver.close();
    }
}
