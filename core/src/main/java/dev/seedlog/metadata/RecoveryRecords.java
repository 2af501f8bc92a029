package dev.seedlog.metadata;

import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.wire.metadata.ProducerIdsRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the records that {@code seedlog recover} appends to a copy of the metadata, which may be older than the
 * brokers' logs. The records fence all brokers, leave each partition leaderless until its replicas' logs have been
 * compared, and advance epochs and producer ids past any values that the lost quorum may have issued
 * ({@link EpochJumps}). They also make the object store read-only, because the copy may belong to a cluster that still
 * exists.
 *
 * <p>The records must depend only on the metadata copy, because each static voter writes them independently and all
 * voters must end up with identical logs.
 */
public final class RecoveryRecords {

    private RecoveryRecords() {
    }

    /** The records for a copy; none if it has no metadata yet, or is the unused result of a recovery. */
    public static List<MetadataRecord> of(MetadataImage copy) {
        if (copy.isEmpty() || isJustRecovered(copy)) {
            return List.of();
        }
        MetadataVersion version = copy.metadataVersion();
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecord.of(ProducerIdsRecord.builder().brokerId(-1).brokerEpoch(-1)
                .nextProducerId(EpochJumps.recoveredProducerId(copy)).build()));
        for (TopicImage topic : copy.topics().byId().values()) {
            topic.partitions().forEach((number, partition) -> records.add(PartitionImage
                    .awaitingComparison(partition.assignment(),
                            Math.addExact(partition.leaderEpoch(), EpochJumps.LEADER_EPOCH),
                            Math.addExact(partition.partitionEpoch(), EpochJumps.PARTITION_EPOCH))
                    .toRecord(topic.id(), number, version)));
        }
        long brokerEpoch = EpochJumps.brokerEpochAt(copy.cluster(), 0) + EpochJumps.BROKER_EPOCH;
        for (BrokerImage broker : copy.cluster().brokers().values()) {
            records.add(new BrokerImage(broker.registration().toBuilder().brokerEpoch(brokerEpoch).fenced(true)
                    .inControlledShutdown(false).build()).toRecord(version));
        }
        StoreIdentity store = copy.storage().store().recovered();
        if (store.awaitsAdoption()) {
            records.add(StorageRecords.of(store));
        }
        return records;
    }

    private static boolean isJustRecovered(MetadataImage copy) {
        return !copy.cluster().brokers().isEmpty()
                && copy.cluster().brokers().values().stream().allMatch(BrokerImage::isAbsentSinceRecovery)
                && copy.topics().byId().values().stream().flatMap(topic -> topic.partitions().values().stream())
                        .allMatch(PartitionImage::awaitsComparison);
    }
}
