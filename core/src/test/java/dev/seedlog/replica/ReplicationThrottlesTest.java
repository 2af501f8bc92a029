package dev.seedlog.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two shards of broker 1. It leads four partitions that are being copied to broker 2. */
class ReplicationThrottlesTest {

    private static final String TOPIC = "moved";
    private static final Uuid ID = new Uuid(1, 1);
    private static final long RATE = 1_000;

    private final FakeClock clock = new FakeClock();
    private final RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
    private final List<ReplicationThrottles> shards = List.of(shard(0), shard(1));
    private MetadataImage image = MetadataImage.EMPTY;
    private long offset;

    ReplicationThrottlesTest() {
        know(TopicRecord.builder().name(TOPIC).topicId(ID).build());
        for (int i = 0; i < 4; i++) {
            know(PartitionRecord.builder().topicId(ID).partitionId(i).replicas(List.of(1, 2)).isr(List.of(1)).leader(1)
                    .leaderEpoch(0).partitionEpoch(0).directories(List.of(Uuid.ZERO, Uuid.ZERO)).build());
        }
        know(ConfigRecord.builder().resourceType(ConfigResource.TOPIC).resourceName(TOPIC)
                .name("leader.replication.throttled.replicas").value("0:1,1:1,2:1,3:1").build());
    }

    private ReplicationThrottles shard(int self) {
        ReplicationThrottles throttles = new ReplicationThrottles(1, new PartitionOwners(self, 2),
                new ReplicationThrottle(clock, 1, 1, () -> {}), new ReplicationThrottle(clock, 1, 1, () -> {}));
        throttles.limit(RATE, RATE);
        return throttles;
    }

    private void know(WireMessage record) {
        MetadataDelta delta = new MetadataDelta(image, applier);
        delta.apply(MetadataRecord.of(record), offset++);
        image = delta.after();
        shards.forEach(shard -> shard.apply(image, delta));
    }

    /** The bytes that a shard may send in a second. */
    private long rate(ReplicationThrottles shard) {
        ReplicationThrottle throttle = shard.sending();
        int partition = new PartitionOwners(0, 2).of(TOPIC, 0) == shards.indexOf(shard) ? 0 : 1;
        clock.advanceMillis(3_600_000);
        throttle.took(new TopicPartition(TOPIC, partition), 10_000, false);
        long seconds = 0;
        while (throttle.isExceeded()) {
            clock.advanceMillis(1_000);
            seconds++;
        }
        // One second of unused quota had accumulated.
        return 10_000 / (seconds + 1);
    }

    @Test
    void dividesTheRateAmongShardsByTheirOutOfSyncReplicas() {
        assertEquals(RATE / 2, rate(shards.get(0)));
        assertEquals(RATE / 2, rate(shards.get(1)));
        PartitionOwners first = new PartitionOwners(0, 2);
        for (int i = 0; i < 4; i++) {
            if (!first.here(TOPIC, i)) {
                know(PartitionChangeRecord.builder().topicId(ID).partitionId(i).isr(List.of(1, 2)).build());
            }
        }
        assertEquals(RATE, rate(shards.get(0)));
    }

    @Test
    void removedThrottlesEndImmediately() {
        assertTrue(shards.get(0).sending().isLimited());
        assertFalse(shards.get(0).fetching().isLimited());
        know(ConfigRecord.builder().resourceType(ConfigResource.TOPIC).resourceName(TOPIC)
                .name("leader.replication.throttled.replicas").value(null).build());
        assertFalse(shards.get(0).sending().isLimited());
        ReplicationThrottles later = shard(0);
        later.start(image);
        assertFalse(later.sending().isLimited());
    }

    @Test
    void theRatesOfThrottledReplicasAreReported() {
        know(ConfigRecord.builder().resourceType(ConfigResource.TOPIC).resourceName(TOPIC)
                .name("follower.replication.throttled.replicas").value("1:1").build());
        ReplicationThrottles shard = shards.get(0);
        shard.sending().took(new TopicPartition(TOPIC, 0), 20_000, false);
        shard.fetching().took(new TopicPartition(TOPIC, 1), 10_000, true);
        shard.fetching().took(new TopicPartition(TOPIC, 0), 90_000, true);
        MetricReport report = new MetricReport();
        shard.report(report);
        Map<String, Double> rates = MetricNumbers.of(report);
        assertEquals(2_000, rates.get("kafka.server:type=LeaderReplication.byte-rate"));
        assertEquals(1_000, rates.get("kafka.server:type=FollowerReplication.byte-rate"));
    }
}
