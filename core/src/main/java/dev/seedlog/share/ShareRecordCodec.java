package dev.seedlog.share;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.ShareSnapshotKey;
import dev.seedlog.wire.coordinator.ShareSnapshotValue;
import dev.seedlog.wire.coordinator.ShareUpdateValue;
import dev.seedlog.wire.extension.ShareUserField;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes the records of {@code __share_group_state} in Kafka's formats, ShareSnapshot and ShareUpdate. */
public final class ShareRecordCodec implements RecordCodec<ShareRecord> {

    private static final Logger LOG = LoggerFactory.getLogger(ShareRecordCodec.class);
    private static final short VERSION = 0;

    /** A malformed value becomes an update that skips no record. Its records are delivered again. */
    @Override
    public @Nullable ShareRecord read(BufferSlice keyBytes, @Nullable BufferSlice value) {
        WireReader in = new WireReader().wrap(keyBytes);
        CoordinatorRecordType type =
                CoordinatorRecordType.forId(CoordinatorRecordType.Coordinator.SHARE, in.readInt16("key type"));
        if (type == null) {
            return null;
        }
        // Both types have the same key.
        ShareSnapshotKey stored = ShareSnapshotKey.read(in, VERSION);
        SharePartitionKey key =
                new SharePartitionKey(stored.groupId(), new TopicPartitionId(stored.topicId(), stored.partition()));
        if (value == null) {
            return new ShareRecord.Tombstone(key);
        }
        try {
            in.wrap(value);
            WireMessage message = type.readValue(in, in.readInt16("value version"));
            return message instanceof ShareSnapshotValue snapshot ? snapshot(key, snapshot)
                    : update(key, (ShareUpdateValue) message);
        } catch (WireFormatException e) {
            LOG.warn("Share partition {}: ignored a malformed state record, so records may be delivered again: {}",
                    key.coordinatorKey(), e.getMessage());
            return new ShareRecord.Update(key, 0, ShareState.initial(ShareState.UNSET, 0), null);
        }
    }

    private static ShareRecord snapshot(SharePartitionKey key, ShareSnapshotValue value) {
        List<StateBatch> batches = value.stateBatches().stream().map(batch -> StateBatch.ofStored(batch.firstOffset(),
                batch.lastOffset(), batch.deliveryState(), batch.deliveryCount())).toList();
        return new ShareRecord.Snapshot(key, value.snapshotEpoch(),
                new ShareState(value.stateEpoch(), value.leaderEpoch(), value.startOffset(),
                        value.deliveryCompleteCount(), batches),
                value.createTimestamp(), value.writeTimestamp(), UserFields.decode(ShareUserField.in(value)));
    }

    private static ShareRecord update(SharePartitionKey key, ShareUpdateValue value) {
        List<StateBatch> batches = value.stateBatches().stream().map(batch -> StateBatch.ofStored(batch.firstOffset(),
                batch.lastOffset(), batch.deliveryState(), batch.deliveryCount())).toList();
        return new ShareRecord.Update(key, value.snapshotEpoch(), new ShareState(ShareState.UNSET,
                value.leaderEpoch(), value.startOffset(), value.deliveryCompleteCount(), batches),
                UserFields.decode(ShareUserField.in(value)));
    }

    @Override
    public void writeKey(ShareRecord record, WireWriter out) {
        out.writeInt16((record instanceof ShareRecord.Update ? CoordinatorRecordType.SHARE_UPDATE
                : CoordinatorRecordType.SHARE_SNAPSHOT).id());
        SharePartitionKey key = record.key();
        ShareSnapshotKey.builder().groupId(key.groupId()).topicId(key.id().topicId()).partition(key.id().partitionId())
                .build().write(out, VERSION);
    }

    @Override
    public boolean writeValue(ShareRecord record, WireWriter out) {
        if (record instanceof ShareRecord.Tombstone) {
            return false;
        }
        out.writeInt16(VERSION);
        (record instanceof ShareRecord.Snapshot snapshot ? value(snapshot) : value((ShareRecord.Update) record))
                .write(out, VERSION);
        return true;
    }

    private static WireMessage value(ShareRecord.Snapshot snapshot) {
        ShareState state = snapshot.state();
        return ShareSnapshotValue.builder().snapshotEpoch(snapshot.snapshotEpoch()).stateEpoch(state.stateEpoch())
                .leaderEpoch(state.leaderEpoch()).startOffset(state.startOffset())
                .deliveryCompleteCount(state.deliveryCompleteCount()).createTimestamp(snapshot.createTimestampMs())
                .writeTimestamp(snapshot.writeTimestampMs()).unknownTaggedFields(UserFields.encode(snapshot.user()))
                .stateBatches(state.batches().stream().map(batch -> ShareSnapshotValue.StateBatch.builder()
                        .firstOffset(batch.firstOffset()).lastOffset(batch.lastOffset())
                        .deliveryState(batch.state().id()).deliveryCount(batch.deliveryCount()).build()).toList())
                .build();
    }

    private static WireMessage value(ShareRecord.Update update) {
        ShareState change = update.change();
        return ShareUpdateValue.builder().snapshotEpoch(update.snapshotEpoch()).leaderEpoch(change.leaderEpoch())
                .startOffset(change.startOffset()).deliveryCompleteCount(change.deliveryCompleteCount())
                .unknownTaggedFields(UserFields.encode(update.user()))
                .stateBatches(change.batches().stream().map(batch -> ShareUpdateValue.StateBatch.builder()
                        .firstOffset(batch.firstOffset()).lastOffset(batch.lastOffset())
                        .deliveryState(batch.state().id()).deliveryCount(batch.deliveryCount()).build()).toList())
                .build();
    }
}
