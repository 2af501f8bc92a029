package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;

/** Measures how long acks=all writes pause. Each topic has a producer that follows a new leader immediately. */
public final class WritePauses {
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final long REQUEST_TIMEOUT_NANOS = Nanos.ofSeconds(1);

    private final SimulatedCluster cluster;
    private final TopicClient topic;
    private WireClient client;
    private long sentNanos;
    private long acknowledgedNanos;
    private long longestNanos;

    private WritePauses(SimulatedCluster cluster, TopicClient topic) {
        this.cluster = cluster;
        this.topic = topic;
        this.acknowledgedNanos = cluster.nowNanos();
    }

    /** Writes for a time, and checks each topic's longest pause against the limit at the same position. */
    public static void assertBelow(SimulatedCluster cluster, List<TopicClient> topics, int seconds,
            int... limitSeconds) {
        List<WritePauses> producers = topics.stream().map(topic -> new WritePauses(cluster, topic)).toList();
        long endNanos = cluster.nowNanos() + Nanos.ofSeconds(seconds);
        while (cluster.nowNanos() < endNanos) {
            producers.forEach(WritePauses::poll);
            cluster.runFor(INTERVAL);
        }
        for (int i = 0; i < topics.size(); i++) {
            long pauseNanos = producers.get(i).longestNanos;
            assertTrue(pauseNanos < Nanos.ofSeconds(limitSeconds[i]),
                    topics.get(i).name() + " paused for " + Nanos.toMillis(pauseNanos) + " ms");
        }
    }

    private void poll() {
        long now = cluster.nowNanos();
        longestNanos = Math.max(longestNanos, now - acknowledgedNanos);
        if (client != null && client.hasResponse() && client
                .receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read)
                .responses().get(0).partitionResponses().get(0).errorCode() == 0) {
            acknowledgedNanos = now;
            send();
        } else if (client == null || client.isClosed() || now - sentNanos >= REQUEST_TIMEOUT_NANOS) {
            reconnect();
        }
    }

    private void reconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
        int leader = cluster.metadata().topics().topic(topic.id()).partition(0).leader();
        if (leader >= 0 && cluster.node(leader).isRunning()) {
            client = cluster.node(leader).connect();
            send();
        }
    }

    private void send() {
        sentNanos = cluster.nowNanos();
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                DataPath.produceRequest(topic.name(), topic.id(), 0, (short) -1, DataPath.batch(1)));
    }
}
