package dev.seedlog.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.GoldenFile;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.FencingToken;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.metadata.storage.TopicTombstones;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.metadata.ConfigRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the encoding of the metadata entries of brokers -1, -2 and -3. */
class PrivateEntryFormatTest {

    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final TopicPartitionId PARTITION = new TopicPartitionId(TOPIC, 3);

    @Test
    void storageEntriesMatchTheirGoldenFile() {
        StorageImage storage = StorageImage.EMPTY.with(TopicTombstones.EMPTY.with(4, new Uuid(5, 6)))
                .withTurnOff(PARTITION, 7)
                .with(new StoreIdentity("s3://bucket/a b", new FencingToken(8, 9), new FencingToken(10, -1)));
        List<MetadataRecord> records = new ArrayList<>();
        StorageRecords.addTo(records, storage);
        assertEquals(storage, verifyAndReplay("metadata-storage-v1.txt", records).storage());
    }

    @Test
    void balancerEntriesMatchTheirGoldenFile() {
        BalancerImage empty = BalancerImage.of(MetadataImage.EMPTY);
        var throttle = new BalancerImage.Setting(ConfigResource.broker(1), "leader.replication.throttled.rate");
        BalancerImage state = empty.withBalanceRequested(true).withBalancedBrokers(List.of(1, 2))
                .withMaintenance(3, true).withDecommission(4, true).withDecommission(5, false).withKeptVoter(5)
                .withReplicationFactor(TOPIC, 6).withAssignment(PARTITION, IntList.of(7, 8))
                .withThrottle(throttle, "9");
        List<ReplicaChange> moves = Stream.of(ReassignmentReason.REQUESTED, ReassignmentReason.REPLICATION_FACTOR,
                ReassignmentReason.EVACUATION, ReassignmentReason.RACKS, ReassignmentReason.DISK,
                ReassignmentReason.REPLICA_COUNT, ReassignmentReason.BYTES, ReassignmentReason.LEADERS)
                .map(reason -> new ReplicaChange(reason, IntList.of(1, 2), IntList.of(2, 3))).toList();
        assertEquals(ReassignmentReason.values().length, moves.size(), "a new reason needs a new format version");
        for (int i = 0; i < moves.size(); i++) {
            state = state.withMove(new TopicPartitionId(TOPIC, i), moves.get(i));
        }

        BalancerImage loaded = BalancerImage.of(verifyAndReplay("metadata-balancer-v1.txt", empty.recordsTo(state)));
        assertEquals(moves, List.copyOf(loaded.moves().values()));
        assertEquals(List.of(1, 2), loaded.balancedBrokers());
        assertEquals(List.of(false, true, false), Stream.of(3, 4, 5).map(loaded::isForced).toList());
        assertEquals(Map.of(TOPIC, 6), loaded.replicationFactors());
        assertEquals(Map.of(PARTITION, IntList.of(7, 8)), loaded.assignments());
        assertEquals(Map.of(throttle, "9"), loaded.throttles());
    }

    @Test
    void theMinIsrOriginsMatchTheirGoldenFile() {
        List<MetadataRecord> records = Stream.of(ClusterMinIsr.Origin.values())
                .filter(origin -> origin != ClusterMinIsr.Origin.UNKNOWN)
                .flatMap(origin -> new ClusterMinIsr(origin, "2").toRecords().stream()).toList();

        assertEquals(new ClusterMinIsr(ClusterMinIsr.Origin.OPERATOR, "2"),
                ClusterMinIsr.of(verifyAndReplay("metadata-min-isr-v1.txt", records).configs()));
    }

    private static MetadataImage verifyAndReplay(String goldenFile, List<MetadataRecord> records) {
        StringBuilder text = new StringBuilder();
        MetadataImage image = MetadataImage.EMPTY;
        for (MetadataRecord record : records) {
            ConfigRecord entry = (ConfigRecord) record.value();
            text.append(entry.resourceName() + " " + entry.name() + "=" + entry.value() + "\n");
            image = RecordApplier.ANY_VERSION.apply(image, record, 0);
        }
        GoldenFile.assertMatches(goldenFile, text.toString().getBytes(StandardCharsets.UTF_8));
        return image;
    }
}
