package dev.seedlog.quorum;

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
 * Encodes the {@link RecoveryRecords} of a copy as the batches that continue its log.
 *
 * <p>All voters that are recovered from one copy write the same bytes. So a majority has them before the first
 * election, and every leader commits them (Raft, section 5.4).
 */
final class RecoveryBatches {

    private static final int BATCH_RECORDS = 1_000;

    private RecoveryBatches() {
    }

    /**
     * Passes on the batches, each valid only during the call.
     *
     * @return the offset after them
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
     * An epoch between those of the old and the new quorum. It depends on the copy's end offset, because Raft takes
     * logs with the same epoch at an offset for equal, and an operator may give different copies to the voters.
     */
    private static int epochAfter(OffsetAndEpoch end) {
        int half = QuorumRecovery.EPOCH_STEP / 2;
        return end.epoch() + half + (int) (end.offset() % half);
    }
}
