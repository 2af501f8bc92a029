package dev.seedlog.sim.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.driver.AdminResult;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.scenario.Scenario;
import dev.seedlog.sim.scenario.ScenarioProducer;
import dev.seedlog.sim.scenario.TopicOption;
import dev.seedlog.wire.extension.BalancerRequestField;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Three controllers, and brokers in three racks. There is a topic with 100 partitions and three replicas for each
 * broker, and each partition has between 1 and 20 records.
 */
final class LargeCluster implements AutoCloseable {

    static final int RACKS = 3;

    private static final int CONTROLLERS = 3;
    private static final int PARTITIONS = 100;
    private static final Duration REST_TIMEOUT = Duration.ofMinutes(10);

    private final SimulatedCluster cluster;
    private final Scenario scenario;
    private final Map<TopicPartition, Long> sizes = new TreeMap<>();

    /** @param spares the number of additional brokers, which are not started */
    LargeCluster(int brokers, int spares) {
        // No-op records would count as the work of a failover.
        SimulatedCluster.Builder builder = ClusterDriver.simulated(1).controllers(CONTROLLERS).brokers(brokers + spares)
                .config("metadata.max.idle.interval.ms", "0")
                .config("seedlog.balancer.dead.broker.timeout.ms", "15000")
                .config("seedlog.balancer.throttle.bytes.per.second", "50000");
        cluster = builder.build();
        cluster.brokers().forEach(node -> node.config("broker.rack", "rack-" + rackOf(node)));
        cluster.nodes().forEach(SimulatedNode::format);
        List<SimulatedNode> started = cluster.nodes().subList(0, CONTROLLERS + brokers);
        started.forEach(SimulatedNode::start);
        started.forEach(SimulatedNode::awaitServing);
        scenario = Scenario.on(cluster);
        for (int topic = 0; topic < brokers; topic++) {
            scenario.topic("topic-" + topic, TopicOption.partitions(PARTITIONS), TopicOption.replicas(RACKS),
                    TopicOption.minIsr(2));
        }
        fill(brokers);
    }

    /** The topics differ in size, and so do the partitions of a topic. */
    private void fill(int topics) {
        RandomSource random = new SeededRandom(1);
        ScenarioProducer producer = scenario.producer();
        for (int topic = 0; topic < topics; topic++) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.to("topic-" + topic + "-" + partition).send(1 + random.nextInt(2 + 2 * (topic % 10)));
            }
            producer.expectAllAcked();
        }
        partitions().forEach((name, partition) -> {
            SimulatedNode leader = cluster.node(partition.leader());
            sizes.put(name, leader.disk().size(leader.server().directoryOf(name) + "/" + "0".repeat(20) + ".log"));
        });
    }

    static int rackOf(SimulatedNode broker) {
        return broker.id() % RACKS;
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    /** The brokers that run. */
    List<SimulatedNode> brokers() {
        return cluster.brokers().stream().filter(SimulatedNode::isRunning).toList();
    }

    Map<TopicPartition, PartitionImage> partitions() {
        Map<TopicPartition, PartitionImage> all = new TreeMap<>();
        cluster.metadata().topics().byId().values().forEach(topic -> topic.partitions()
                .forEach((number, partition) -> all.put(new TopicPartition(topic.name(), number), partition)));
        return all;
    }

    /** The size of one replica. */
    long sizeBytes(TopicPartition partition) {
        return sizes.get(partition);
    }

    /** Sums a weight over the replicas of each broker, by its id. */
    Map<Integer, Long> loads(ToLongFunction<TopicPartition> weight) {
        Map<Integer, Long> loads = new TreeMap<>();
        partitions().forEach((name, partition) -> partition.replicas()
                .forEach(id -> loads.merge(id, weight.applyAsLong(name), Long::sum)));
        return loads;
    }

    void setAutomatic(boolean isOn) {
        assertTrue(cluster.call(ConfigCalls.alter(ConfigResource.ALL_BROKERS,
                Map.of("seedlog.balancer.auto.enable", String.valueOf(isOn)), SimpleCall.ANY)).isOk());
    }

    void submit(BalancerRequestField request) {
        AdminResult<?> result = cluster.call(BalancerCalls.execute(request));
        assertTrue(result.isOk(), () -> request + ": " + result);
    }

    /** Waits until exactly these brokers have replicas, and the balancer has no goal, move or throttle. */
    void awaitRest(List<SimulatedNode> holders) {
        List<Integer> ids = holders.stream().map(SimulatedNode::id).toList();
        BalancerImage atRest = BalancerImage.of(MetadataImage.EMPTY).withBalancedBrokers(ids);
        long deadlineNanos = cluster.nowNanos() + REST_TIMEOUT.toNanos();
        while (!BalancerImage.of(cluster.metadata()).equals(atRest)
                || !loads(name -> 1).keySet().equals(Set.copyOf(ids))) {
            if (cluster.nowNanos() > deadlineNanos) {
                throw cluster.failure("the balancer comes to rest",
                        String.valueOf(cluster.call(BalancerCalls.status())));
            }
            cluster.runFor(Duration.ofMillis(500));
        }
    }

    /**
     * The groups within which brokers can have equal loads. With three racks, each has one replica of each partition.
     */
    static Collection<List<SimulatedNode>> peersAmong(List<SimulatedNode> brokers) {
        Map<Integer, List<SimulatedNode>> racks = brokers.stream().collect(Collectors.groupingBy(LargeCluster::rackOf));
        return racks.size() == RACKS ? racks.values() : List.of(brokers);
    }

    /** Each partition is in all racks. Peers differ by one replica at most, and by a quarter in their bytes. */
    void requireEven() {
        long racks = brokers().stream().map(LargeCluster::rackOf).distinct().count();
        partitions().forEach((name, partition) -> assertEquals(racks,
                partition.replicas().stream().map(id -> rackOf(cluster.node(id))).distinct().count(),
                "racks of " + name));
        Map<Integer, Long> replicas = loads(name -> 1);
        Map<Integer, Long> bytes = loads(this::sizeBytes);
        for (List<SimulatedNode> peers : peersAmong(brokers())) {
            LongSummaryStatistics counts =
                    peers.stream().mapToLong(node -> replicas.get(node.id())).summaryStatistics();
            LongSummaryStatistics sums = peers.stream().mapToLong(node -> bytes.get(node.id())).summaryStatistics();
            assertTrue(counts.getMax() - counts.getMin() <= 1, "uneven replicas: " + replicas);
            assertTrue(sums.getMax() - sums.getMin() <= sums.getAverage() / 4, "uneven bytes: " + bytes);
        }
    }

    void requireNoThrottle() {
        cluster.metadata().configs().byResource().forEach((resource, values) -> assertTrue(
                values.keySet().stream().noneMatch(key -> key.contains(".throttled.")), resource + " has " + values));
    }

    /** Reads all records, and has the oracle check the cluster. */
    @Override
    public void close() {
        scenario.close();
    }
}
