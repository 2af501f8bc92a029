package dev.seedlog.quorum.recovery;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataRecordCodec;
import dev.seedlog.metadata.RecoveryRecords;
import dev.seedlog.raft.OffsetAndEpoch;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Encodes the {@link RecoveryRecords} that quorum recovery appends to a surviving copy of the metadata log.
 *
 * <p>The encoding is deterministic, so all voters recovered from the same copy write identical batches. A majority
 * therefore has the batches before the first election, and any elected leader will commit them (Raft, section 5.4).
 */
final class RecoveryBatches {

    private static final int BATCH_RECORDS = 1_000;

    private RecoveryBatches() {
    }

    /**
     * Passes the encoded batches to {@code log}. Each batch may only be used during the callback.
     *
     * @return the offset after the last batch
     */
    static long write(BatchBuilder builder, SurvivingCopy copy, Consumer<BufferSlice> log) {
        List<MetadataRecord> records = new ArrayList<>(RecoveryRecords.of(copy.image()));
        if (copy.endsInTransaction()) {
            records.add(0, BootstrapRecords.abortTransaction());
        }
        OffsetAndEpoch end = copy.files().end();
        ExpandableArrayBuffer value = new ExpandableArrayBuffer();
        for (int first = 0; first < records.size(); first += BATCH_RECORDS) {
            builder.begin(end.offset() + first, Compression.NONE).leaderEpoch(epochAfter(end));
            for (MetadataRecord record : records.subList(first, Math.min(records.size(), first + BATCH_RECORDS))) {
                MetadataRecordCodec.write(new WireWriter().wrap(value, 0), record);
                builder.append(copy.files().lastTimestampMs(), null,
                        new BufferSlice(value, 0, MetadataRecordCodec.sizeBytes(record)));
            }
            log.accept(builder.build());
        }
        return end.offset() + records.size();
    }

    /**
     * Chooses an epoch between the old quorum's epoch and the new quorum's epoch. An operator may recover voters from
     * different copies, and Raft assumes that logs with the same epoch at the same offset are identical up to there. To
     * keep such logs distinguishable, the epoch is derived from the copy's end offset.
     */
    private static int epochAfter(OffsetAndEpoch end) {
        int half = QuorumRecovery.EPOCH_STEP / 2;
        return end.epoch() + half + (int) (end.offset() % half);
    }
}
