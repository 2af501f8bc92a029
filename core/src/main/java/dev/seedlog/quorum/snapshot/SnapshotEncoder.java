package dev.seedlog.quorum.snapshot;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataRecordCodec;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.raft.message.ControlRecords;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.SnapshotFooterRecord;
import dev.seedlog.wire.message.SnapshotHeaderRecord;
import java.util.Iterator;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;

/**
 * Encodes metadata snapshot files (KIP-630). A snapshot consists of a header control batch, batches of metadata
 * records, and a footer control batch. From kraft.version 1, the header batch also contains the version and the voters
 * (KIP-853). Offsets start at 0, and all batches carry the snapshot's epoch. {@code bootstrap.checkpoint} uses the same
 * format.
 */
public final class SnapshotEncoder {

    private static final short VERSION = 0;
    private static final int BATCH_BYTES = 1024 * 1024;

    private final BatchBuilder builder;
    private final int epoch;
    private final long nowMs;
    private final ExpandableArrayBuffer out = new ExpandableArrayBuffer(4 * 1024);
    private final ExpandableArrayBuffer value = new ExpandableArrayBuffer(1024);
    private int sizeBytes;
    private long nextOffset;
    private int open;

    /**
     * Starts a snapshot. Others may use the builder between the calls of this encoder.
     *
     * @param epoch the epoch of the snapshot
     * @param nowMs the timestamp of its records
     * @param lastContainedTimestampMs the timestamp of the last record in the snapshot's state
     * @param kraftVersion 0 or 1
     * @param voters the voters, written since kraft.version 1
     */
    public SnapshotEncoder(BatchBuilder builder, int epoch, long nowMs, long lastContainedTimestampMs,
            int kraftVersion, VoterSet voters) {
        this.builder = builder;
        this.epoch = epoch;
        this.nowMs = nowMs;
        header(lastContainedTimestampMs, kraftVersion, voters);
    }

    /** Encodes a small snapshot in one step. The constructor describes the parameters. */
    public static byte[] encode(BatchBuilder builder, int epoch, long nowMs, long lastContainedTimestampMs,
            int kraftVersion, VoterSet voters, List<MetadataRecord> records) {
        var encoder = new SnapshotEncoder(builder, epoch, nowMs, lastContainedTimestampMs, kraftVersion, voters);
        encoder.append(records.iterator(), records.size());
        return encoder.finish().toByteArray();
    }

    private void header(long lastContainedTimestampMs, int kraftVersion, VoterSet voters) {
        begin();
        control(ControlRecordType.SNAPSHOT_HEADER, bytes(SnapshotHeaderRecord.builder().version(VERSION)
                .lastContainedLogTimestamp(lastContainedTimestampMs).build()));
        if (kraftVersion > 0) {
            control(ControlRecordType.KRAFT_VERSION, ControlRecords.versionValue(kraftVersion));
            if (voters.size() > 0) {
                control(ControlRecordType.KRAFT_VOTERS, ControlRecords.votersValue(voters));
            }
        }
        end();
    }

    /** Encodes the next records, at most {@code maxRecords}. */
    public void append(Iterator<MetadataRecord> records, int maxRecords) {
        for (int count = 0; count < maxRecords && records.hasNext(); count++) {
            MetadataRecord record = records.next();
            int length = MetadataRecordCodec.sizeBytes(record);
            if (open > 0 && builder.sizeBytesWith(nowMs, -1, length) > BATCH_BYTES) {
                end();
            }
            if (open == 0) {
                begin();
            }
            MetadataRecordCodec.write(new WireWriter().wrap(value, 0), record);
            builder.append(nowMs, null, new BufferSlice(value, 0, length));
            open++;
        }
        if (open > 0) {
            end();
        }
    }

    /** Appends the footer, and returns the contents of the file. */
    public BufferSlice finish() {
        begin();
        control(ControlRecordType.SNAPSHOT_FOOTER, bytes(SnapshotFooterRecord.builder().version(VERSION).build()));
        end();
        return new BufferSlice(out, 0, sizeBytes);
    }

    private void begin() {
        builder.begin(nextOffset, Compression.NONE).leaderEpoch(epoch);
        open = 0;
    }

    private void control(ControlRecordType type, BufferSlice content) {
        builder.appendControl(nowMs, type, content);
        open++;
    }

    private void end() {
        BufferSlice batch = builder.build();
        out.putBytes(sizeBytes, batch.buffer(), batch.offset(), batch.lengthBytes());
        sizeBytes = Math.addExact(sizeBytes, batch.lengthBytes());
        nextOffset += open;
        open = 0;
    }

    private static BufferSlice bytes(WireMessage message) {
        return BufferSlice.of(message.toBytes(VERSION));
    }
}
