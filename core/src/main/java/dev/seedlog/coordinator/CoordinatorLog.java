package dev.seedlog.coordinator;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Clock;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.StateMachineLog;
import dev.seedlog.metric.CommitTimes;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.replica.leader.AppendOutcome;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireWriter;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/** Adapts an internal topic partition for use as a coordinator's log. An instance lasts for one leader epoch. */
final class CoordinatorLog<T> implements StateMachineLog<T> {

    /** The largest size of a record without key and value. */
    private static final int MAX_OVERHEAD_BYTES = 40;

    private static final Rejection NOT_AVAILABLE = Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    private static final Rejection NOT_COORDINATOR = Rejection.of(ErrorCode.NOT_COORDINATOR);

    private final PartitionLeader leader;
    private final RecordCodec<T> codec;
    private final Clock clock;
    private final Compression compression;
    private final Codecs codecs;
    private final CommitTimes commits;

    /**
     * The log is bound to the current leader epoch.
     *
     * @param compression {@code offsets.topic.compression.codec} for groups; ignored if it is unavailable
     * @param commitTimes receives the time from the append to the commit
     */
    CoordinatorLog(PartitionLeader leader, RecordCodec<T> codec, Clock clock, Codecs codecs, Compression compression,
            CommitTimes.Listener commitTimes) {
        this.leader = leader;
        this.codec = codec;
        this.clock = clock;
        this.compression = codecs.isAvailable(compression) ? compression : Compression.NONE;
        this.codecs = codecs;
        this.commits = new CommitTimes(clock::nanoTime, commitTimes);
    }

    @Override
    public long endOffset() {
        return leader.log().queuedEndOffset();
    }

    @Override
    public long highWatermark() {
        return leader.highWatermark();
    }

    @Override
    public @Nullable Rejection admit() {
        if (leader.isEpochEnded() || !leader.log().isAppendable()) {
            return NOT_COORDINATOR;
        }
        return leader.hasMinInsyncReplicas() ? null : NOT_AVAILABLE;
    }

    @Override
    public int sizeBytes(T record) {
        WireWriter measuring = WireWriter.measuring();
        codec.writeKey(record, measuring);
        codec.writeValue(record, measuring);
        return measuring.sizeBytes() + MAX_OVERHEAD_BYTES;
    }

    @Override
    public int maxBatchBytes() {
        int maxBytes = Math.min(leader.settings().rules().maxBatchBytes(), leader.log().config().segmentBytes());
        return Math.max(0, maxBytes - RecordBatch.HEADER_SIZE_BYTES);
    }

    @Override
    public int maxBatchRecords() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean tryAppend(int epoch, List<T> records) {
        if (leader.isEpochEnded() || epoch != leader.leaderEpoch()) {
            return false;
        }
        // Reused buffers would keep the size of the largest group, in each partition.
        BatchBuilder builder = new BatchBuilder(codecs).begin(0, compression);
        ExpandableArrayBuffer keyBytes = new ExpandableArrayBuffer();
        ExpandableArrayBuffer valueBytes = new ExpandableArrayBuffer();
        WireWriter writer = new WireWriter();
        ProducerIdAndEpoch producer = codec.producerOf(records.get(0));
        if (producer != null) {
            builder.producer(producer.id(), producer.epoch(), RecordBatch.NO_SEQUENCE).transactional(true);
        }
        for (T record : records) {
            codec.writeKey(record, writer.wrap(keyBytes, 0));
            BufferSlice key = new BufferSlice(keyBytes, 0, writer.sizeBytes());
            BufferSlice value = codec.writeValue(record, writer.wrap(valueBytes, 0))
                    ? new BufferSlice(valueBytes, 0, writer.sizeBytes()) : null;
            builder.append(clock.clusterMillis(), key, value);
        }
        AppendOutcome outcome = leader.appendInternal(builder.build());
        if (!outcome.accepted()) {
            return false;
        }
        commits.appended(outcome.endOffset(), records.size());
        return true;
    }

    /** The high watermark has advanced. */
    void highWatermarkMoved() {
        commits.committed(leader.highWatermark());
    }
}
