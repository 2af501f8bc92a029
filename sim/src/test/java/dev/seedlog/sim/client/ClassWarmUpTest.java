package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.base.HostPort;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.client.warmup.ClassWarmUp;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClassWarmUpTest {

    private final List<Boolean> ends = new ArrayList<>();
    private final SimulatedCluster cluster = TestClients.singleBroker().start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void producesConsumesCommitsAndEndsOnce() {
        SimNode client = warmUp(new HostPort("broker", 9092));
        cluster.stepUntil(() -> !ends.isEmpty());
        assertEquals(List.of(true), ends);
        client.stop();
        cluster.stepUntil(() -> !client.running());
        assertEquals(List.of(true), ends);
    }

    @Test
    void endsIfTheTopicExists() {
        assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.create("class-warm-up", 1, (short) 1, Map.of())).error());
        warmUp(new HostPort("broker", 9092));
        cluster.stepUntil(() -> !ends.isEmpty());
        assertFalse(ends.get(0));
    }

    @Test
    void endsWithoutAResponse() {
        warmUp(new HostPort("broker", 1));
        cluster.stepUntil(() -> !ends.isEmpty());
        assertFalse(ends.get(0));
    }

    private SimNode warmUp(HostPort broker) {
        return cluster.startClient("class-warm-up", new ClassWarmUp(broker, CodecInstances.pureJava(), ends::add));
    }
}
