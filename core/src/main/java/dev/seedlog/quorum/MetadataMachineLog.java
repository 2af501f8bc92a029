package dev.seedlog.quorum;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.StateMachineLog;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataRecordCodec;
import dev.seedlog.quorum.raft.RaftDriver;
import dev.seedlog.raft.message.SlicePayload;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireWriter;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/** Appends the controller's records to the metadata log. */
final class MetadataMachineLog implements StateMachineLog<MetadataRecord> {

    /** The maximum batch size in Kafka's metadata quorum, excluding the batch header. */
    private static final int MAX_BATCH_BYTES = 8 * 1024 * 1024 - RecordBatch.HEADER_SIZE_BYTES;
    private static final int MAX_BATCH_RECORDS = 10_000;
    /**
     * The maximum size of a record excluding its value: length, attributes, timestamp delta, offset delta, key length,
     * value length and a header count of zero.
     */
    private static final int RECORD_OVERHEAD_BYTES = 5 + 1 + 10 + 5 + 1 + 5 + 1;

    private final ShardEnv env;
    private final RaftDriver driver;
    private final BatchBuilder builder;
    private final ExpandableArrayBuffer value = new ExpandableArrayBuffer(1024);
    private long highWatermark;

    MetadataMachineLog(ShardEnv env, RaftDriver driver, BatchBuilder builder) {
        this.env = env;
        this.driver = driver;
        this.builder = builder;
    }

    /** Sets the high watermark, after all metadata listeners were called. */
    void highWatermark(long offset) {
        highWatermark = offset;
    }

    @Override
    public long endOffset() {
        return driver.endOffset();
    }

    @Override
    public long highWatermark() {
        return highWatermark;
    }

    @Override
    public @Nullable Rejection admit() {
        return driver.state() == RaftDriver.State.RUNNING ? null : Rejection.of(ErrorCode.NOT_CONTROLLER);
    }

    @Override
    public int sizeBytes(MetadataRecord record) {
        return MetadataRecordCodec.sizeBytes(record) + RECORD_OVERHEAD_BYTES;
    }

    @Override
    public int maxBatchBytes() {
        return MAX_BATCH_BYTES;
    }

    @Override
    public int maxBatchRecords() {
        return MAX_BATCH_RECORDS;
    }

    @Override
    public boolean tryAppend(int epoch, List<MetadataRecord> records) {
        long nowMs = env.clock().clusterMillis();
        builder.begin(driver.endOffset(), Compression.NONE).leaderEpoch(epoch);
        for (MetadataRecord record : records) {
            int length = MetadataRecordCodec.sizeBytes(record);
            MetadataRecordCodec.write(new WireWriter().wrap(value, 0), record);
            builder.append(nowMs, null, new BufferSlice(value, 0, length));
        }
        // Copy the batch, because the builder's buffer is reused before this event loop iteration ends.
        BufferSlice batch = BufferSlice.of(builder.build().toByteArray());
        return driver.append(epoch, records.size(), new SlicePayload(batch)) >= 0;
    }
}
