package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;

import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataBackup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A cluster loses its quorum twice under writes, and is recovered from a copy of any age each time. The oracle checks
 * that every acknowledged record survives. {@code -Dseedlog.properties.tries=N} sets the number of seeds.
 */
class RecoveryPropertyTest {

    private static final int STEPS = 4;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("seedlog.properties.tries", 4));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("seeds")
    void acknowledgedRecordsSurviveARecoveryFromACopyOfAnyAge(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        var cluster = simulated(seed).brokers(3).shards(1 + random.nextInt(2))
                .config("metadata.log.max.record.bytes.between.snapshots", random.nextBoolean() ? "1000" : null);
        try (var t = Scenario.on(random.nextBoolean() ? cluster.controllers(1) : cluster)
                .topic("orders", partitions(2), replicas(2), minIsr(1 + random.nextInt(2)))) {
            List<ScenarioProducer> producers = List.of(t.producer().to("orders-0").sendEvery(200),
                    t.producer().to("orders-1").sendEvery(200));
            List<MetadataBackup> backups = new ArrayList<>();
            t.runFor(500);
            for (int losses = 0; losses < 2; losses++) {
                for (int step = 0; step < STEPS; step++) {
                    t.nodes().forEach(node -> restartIfDown(t, node));
                    backups.add(t.metadataLogOf(shuffled(t.nodes(), random).get(0)).backUp());
                    change(t, random);
                    t.runFor(random.nextInt(3_000));
                }
                t.recoverQuorumFrom(backups.get(random.nextInt(backups.size())));
                for (SimulatedNode node : shuffled(t.nodes(), random)) {
                    node.start();
                    t.runFor(random.nextInt(3_000));
                }
                producers.forEach(producer -> producer.expectProgress(1));
                t.producer().send(1).expectAcked(1);
            }
        }
    }

    private static void restartIfDown(Scenario t, SimulatedNode node) {
        if (!node.isRunning()) {
            node.start().awaitServing();
            t.runFor(200);
        }
    }

    /** Does something that a copy from before does not know. */
    private static void change(Scenario t, Random random) {
        List<SimulatedNode> brokers =
                shuffled(t.nodes().stream().filter(node -> node.isBroker()).toList(), random);
        switch (random.nextInt(4)) {
            case 0 -> brokers.get(0).kill();
            case 1 -> brokers.get(0).stop();
            case 2 -> t.operator().move("orders-" + random.nextInt(2),
                    brokers.subList(0, 1 + random.nextInt(2)).toArray(SimulatedNode[]::new));
            default -> t.producer().send(1).expectAcked(1);
        }
    }

    private static List<SimulatedNode> shuffled(List<SimulatedNode> nodes, Random random) {
        List<SimulatedNode> copy = new ArrayList<>(nodes);
        Collections.shuffle(copy, random);
        return copy;
    }
}
