package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Broker 3 follows brokers 1 and 2. One large response takes all memory that it has for their responses. */
class StalledLeaderTest {
    private static final byte[] LARGE = DataPath.bytes(Batches.at(DataPath.NOW).records(1, 900_000));

    @Test
    void halfAResponseOfOneLeaderDoesNotStopTheReplicationOfAnother() {
        try (var cluster = ClusterDriver.simulated(1).brokers(3).config("seedlog.shards", "1")
                .config("log.retention.ms", "-1").config("replica.fetch.response.max.bytes", "100000").start()) {
            cluster.createTopic(TopicSpec.named("stalled").replicas(1, 3));
            cluster.createTopic(TopicSpec.named("healthy").replicas(2, 3));
            cluster.runFor(Duration.ofSeconds(1));
            cluster.node(1).slowLinkTo(cluster.node(3), 100);
            cluster.node(1).call(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                    DataPath.produceRequest("stalled", Uuid.ZERO, 0, (short) 1, LARGE), ProduceResponse::read);
            cluster.runFor(Duration.ofMillis(250));
            cluster.node(1).isolateFrom(cluster.node(3));

            long startNanos = cluster.nowNanos();
            assertEquals(0, DataPath.produce(cluster.node(2).connect(), "healthy", 0, LARGE).errorCode());
            Duration wait = Duration.ofNanos(cluster.nowNanos() - startNanos);
            assertTrue(wait.toSeconds() < 3, "the produce has waited for " + wait);
            assertEquals(1, cluster.world().probes().count("replica.response.stalled"));
        }
    }
}
