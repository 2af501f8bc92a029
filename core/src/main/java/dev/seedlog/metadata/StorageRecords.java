package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.wire.metadata.ConfigRecord;
import java.util.List;

/**
 * Encodes the {@link StorageImage} as dynamic configuration of the nonexistent broker -1, which clients cannot alter.
 * Kafka loads these records without acting on them, whereas an unknown record type would stop a Kafka node.
 *
 * <p>The entries that record topic deletions and the disabling of tiered storage are written only to snapshots. When
 * the log is replayed, they are derived from Kafka's standard records.
 */
public final class StorageRecords {
    private static final ConfigResource RESOURCE = ConfigResource.broker(-1);
    private static final String STORE = "seedlog.remote.store";
    /** Followed by a topic id. The value is the sequence of its tombstone. */
    private static final String DELETED = "seedlog.deleted.topic.";
    /** Followed by a topic id, a dot and a partition. The value is a leader epoch. */
    private static final String TURNED_OFF = "seedlog.remote.turned.off.";

    private StorageRecords() {
    }

    /** Whether a record is one of these, and so no setting. */
    public static boolean includes(ConfigRecord record) {
        return record.resourceType() == RESOURCE.type() && record.resourceName().equals(RESOURCE.name());
    }

    /** The record that replaces the identity of the object store. */
    public static MetadataRecord of(StoreIdentity store) {
        return setting(STORE, store);
    }

    static void addTo(List<MetadataRecord> snapshot, StorageImage storage) {
        storage.deletedTopics().bySequence().forEach((sequence, id) -> snapshot.add(setting(DELETED + id, sequence)));
        storage.turnOffEpochs().forEach(
                (id, epoch) -> snapshot.add(setting(TURNED_OFF + id.topicId() + "." + id.partitionId(), epoch)));
        if (!storage.store().equals(StoreIdentity.NONE)) {
            snapshot.add(of(storage.store()));
        }
    }

    private static MetadataRecord setting(String key, Object value) {
        return MetadataRecord.of(ConfigRecord.builder().resourceType(RESOURCE.type()).resourceName(RESOURCE.name())
                .name(key).value(PrivateEntryFormat.encode(value.toString())).build());
    }

    /**
     * Applies a record. An unknown key is that of a later release, and is skipped.
     *
     * @throws IllegalArgumentException if the record is malformed
     * @throws UnsupportedFeatureException if the value has an unknown {@linkplain PrivateEntryFormat version}
     */
    static StorageImage apply(StorageImage storage, ConfigRecord record) {
        String key = record.name();
        PrivateEntryFormat.requireSupported(record);
        String value = record.value() == null ? "" : PrivateEntryFormat.bodyOf(record.value());
        if (key.startsWith(DELETED)) {
            Uuid topicId = Uuid.parse(key.substring(DELETED.length()));
            return storage.with(storage.deletedTopics().with(Long.parseLong(value), topicId));
        } else if (key.startsWith(TURNED_OFF)) {
            String[] parts = key.substring(TURNED_OFF.length()).split("\\.", -1);
            var partition = new TopicPartitionId(Uuid.parse(parts[0]), Integer.parseInt(parts[parts.length - 1]));
            return storage.withTurnOff(partition, Integer.parseInt(value));
        } else if (!key.equals(STORE)) {
            return storage;
        }
        StoreIdentity store = StoreIdentity.parse(value);
        if (store == null) {
            throw new IllegalArgumentException(value + " is not a valid object store identity");
        }
        return storage.with(store);
    }
}
