package dev.seedlog.sim.scale;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.scenario.Scenario;
import dev.seedlog.sim.scenario.ScenarioProducer;
import dev.seedlog.sim.scenario.TopicOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The program behind {@code ci/sim/scale.sh BROKERS PARTITIONS}. Runs a controller failover and a rolling restart in a
 * cluster with three racks, and prints their counts. A producer writes to the first topics between the phases, and the
 * oracle checks those records at the end.
 */
public final class LargestCluster {

    private static final int TOPIC_PARTITIONS = 1_000;
    /** The oracle's final reads need a history lane per partition, and a history has only 10,000 lanes. */
    private static final int AUDITED_TOPICS = 2;

    private final SimulatedCluster cluster;
    private final Scenario scenario;
    private final ControlTraffic traffic;
    private final int topics;

    private LargestCluster(SimulatedCluster cluster, Scenario scenario, int partitions) {
        this.cluster = cluster;
        this.scenario = scenario;
        this.traffic = new ControlTraffic(cluster);
        this.topics = partitions / TOPIC_PARTITIONS;
    }

    /** Takes the number of brokers, and the number of partitions in multiples of 1,000. */
    public static void main(String[] arguments) {
        SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(3).brokers(Integer.parseInt(arguments[0]))
                .config("seedlog.metadata.max.bytes", "1000000000").build();
        cluster.brokers().forEach(node -> node.config("broker.rack", "rack-" + LargeCluster.rackOf(node)));
        try (Scenario scenario = Scenario.on(cluster.start())) {
            new LargestCluster(cluster, scenario, Integer.parseInt(arguments[1])).run();
        }
    }

    private void run() {
        System.out.println(ControlTraffic.HEAD);
        phase("creating the topics", () -> IntStream.range(0, topics).forEach(this::createTopic));
        cluster.runFor(Duration.ofSeconds(2));
        phase("idle", () -> cluster.runFor(Duration.ofSeconds(2)));

        SimulatedNode controller = cluster.activeController();
        phase("the active controller is killed, until a topic can be created", () -> {
            controller.kill();
            scenario.topic("after-failover");
        });
        controller.start().awaitServing();

        SimulatedNode broker = cluster.brokers().get(0);
        phase("a broker is killed, until all nodes know that it is fenced", () -> {
            broker.kill();
            cluster.awaitUntil(broker + " is fenced", () -> cluster.nodes().stream()
                    .noneMatch(node -> node.isRunning() && node.metadata().cluster().isActive(broker.id())));
        });
        phase("that broker returns to all ISRs", () -> restart(broker));
        phase("a rolling restart of all brokers", () -> cluster.brokers().forEach(this::restart));
    }

    private void createTopic(int index) {
        String name = "topic-" + index;
        if (index < AUDITED_TOPICS) {
            scenario.topic(name, TopicOption.partitions(TOPIC_PARTITIONS), TopicOption.replicas(3),
                    TopicOption.minIsr(2));
        } else {
            assertTrue(cluster.call(TopicCalls.create(name, TOPIC_PARTITIONS, (short) 3,
                    Map.of("min.insync.replicas", "2"))).isOk());
        }
    }

    private void phase(String name, Runnable action) {
        traffic.measure(name, action);
        ScenarioProducer producer = scenario.producer();
        IntStream.range(0, Math.min(topics, AUDITED_TOPICS))
                .forEach(topic -> producer.to("topic-" + topic + "-0").send(1));
        producer.expectAllAcked();
    }

    private void restart(SimulatedNode broker) {
        broker.restart();
        cluster.awaitUntil(broker + " has caught up", broker::isReady);
    }
}
