package dev.seedlog.quorum.snapshot;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.BadSectors;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataRecordCodec;
import dev.seedlog.raft.ControlRecord;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.message.ControlRecords;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.SnapshotHeaderRecord;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads snapshot files and {@code bootstrap.checkpoint}, which has the same format. */
public final class SnapshotReader {

    private static final int WINDOW_BYTES = 1024 * 1024;
    private static final int LARGEST_BATCH_BYTES = 64 * 1024 * 1024;
    private static final long NONE = -1;

    private final Disk disk;
    private final RecordReader reader;
    private final BatchCursor cursor = new BatchCursor();

    public SnapshotReader(Disk disk, RecordReader reader) {
        this.disk = disk;
        this.reader = reader;
    }

    /**
     * The content of a snapshot.
     *
     * @param lastContainedTimestampMs the timestamp of the last record in the snapshot's state, or -1
     * @param controls voters and kraft.version; their offsets are irrelevant
     * @param records the metadata records; their offsets are irrelevant
     */
    public record Content(long lastContainedTimestampMs, List<ControlRecord> controls, List<MetadataRecord> records) {

        public boolean hasVoters() {
            return controls.stream().anyMatch(ControlRecord.Voters.class::isInstance);
        }
    }

    /**
     * Reads a complete snapshot.
     *
     * @param offset the offset in error messages about records
     * @throws CorruptFileException if the file is corrupt or incomplete
     */
    public Content read(String path, long offset) {
        List<MetadataRecord> records = new ArrayList<>();
        return read(path, records, batch -> decode(reader, batch, offset, records));
    }

    /**
     * Reads the committed state in a snapshot. Metadata records in the snapshot at offset 0 are skipped: since Kafka
     * 4.4, that snapshot holds bootstrap records, which the first leader has yet to append (KIP-1170).
     *
     * @throws CorruptFileException if the file is corrupt or incomplete
     */
    public Content readState(String path, SnapshotId id) {
        return id.endOffset() == 0 ? readControls(path) : read(path, id.endOffset() - 1);
    }

    /**
     * Verifies a complete snapshot, but decodes only the control records and the timestamp.
     *
     * @throws CorruptFileException if the file is corrupt or incomplete
     */
    public Content readControls(String path) {
        return read(path, List.of(), batch -> {});
    }

    /** Decodes a snapshot that has only control records, from bytes that are known to be complete. */
    public List<ControlRecord> controlsIn(String path, byte[] snapshot) {
        List<ControlRecord> controls = new ArrayList<>();
        visit(path, new UnsafeBuffer(snapshot), snapshot.length,
                batch -> ControlRecords.collect(reader, batch, controls));
        return controls;
    }

    private Content read(String path, List<MetadataRecord> records, BatchVisitor decoder) {
        List<ControlRecord> controls = new ArrayList<>();
        long[] timestampMs = {NONE};
        boolean[] complete = {false};
        forEachBatch(path, 0, batch -> {
            if (complete[0]) {
                throw new CorruptFileException(path, "there is data after its last record");
            }
            if (batch.isControl()) {
                ControlRecords.collect(reader, batch, controls);
                complete[0] = frame(path, batch, timestampMs);
            } else {
                decoder.onBatch(batch);
            }
        });
        if (!complete[0]) {
            throw new CorruptFileException(path, "its last record is missing");
        }
        return new Content(timestampMs[0], controls, records);
    }

    /** Decodes the metadata records of a batch. */
    public static void decode(RecordReader reader, RecordBatch batch, long errorOffset, List<MetadataRecord> into) {
        reader.wrap(batch);
        while (reader.next()) {
            into.add(MetadataRecordCodec.read(requireNonNullElse(reader.value(), BufferSlice.EMPTY),
                    errorOffset));
        }
    }

    private boolean frame(String path, RecordBatch batch, long[] timestampMs) {
        boolean footer = false;
        reader.wrap(batch);
        while (reader.next()) {
            ControlRecordType type = ControlRecordType.of(reader);
            footer |= type == ControlRecordType.SNAPSHOT_FOOTER;
            if (type == ControlRecordType.SNAPSHOT_HEADER && reader.hasValue()) {
                try {
                    timestampMs[0] =
                            SnapshotHeaderRecord.read(new WireReader().wrap(requireNonNull(reader.value())), (short) 0)
                                    .lastContainedLogTimestamp();
                } catch (WireFormatException e) {
                    throw new CorruptFileException(path, "its header: " + e.getMessage());
                }
            }
        }
        return footer;
    }

    /**
     * Passes the batches of a log segment to the visitor, stopping at the first corrupt batch.
     *
     * @return true if all batches are intact
     */
    public boolean forEachWholeBatch(String path, BatchVisitor visitor) {
        try {
            forEachBatch(path, 0, visitor);
            return true;
        } catch (CorruptFileException e) {
            return false;
        }
    }

    /**
     * Scans forward from file position {@code from} for a possible start of a batch with the given base offset. Returns
     * the position, or -1 if there is no match.
     */
    public long findOffset(String path, long from, long baseOffset) {
        DiskFile file = open(disk, path);
        try {
            UnsafeBuffer window = new UnsafeBuffer(new byte[(int) Math.min(file.size(), WINDOW_BYTES)]);
            long position = from;
            while (position + Long.BYTES <= file.size()) {
                int length = (int) Math.min(window.capacity(), file.size() - position);
                readFully(file, position, window, length);
                for (int i = 0; i + Long.BYTES <= length; i++, position++) {
                    if (window.getLong(i, ByteOrder.BIG_ENDIAN) == baseOffset) {
                        return position;
                    }
                }
            }
            return NONE;
        } finally {
            file.close();
        }
    }

    /**
     * Passes the batches of a file to the visitor, starting at file position {@code from}.
     *
     * @throws CorruptFileException at the first batch that is corrupt or incomplete
     */
    public void forEachBatch(String path, long from, BatchVisitor visitor) {
        readBatches(path, from, Long.MAX_VALUE, visitor);
    }

    /** Like {@link #forEachBatch}, but stops after about 1 MiB, and returns the position of the next batch. */
    public long readSome(String path, long from, BatchVisitor visitor) {
        long next = readBatches(path, from, from + 1, visitor);
        if (next == from) {
            throw new CorruptFileException(path, "its last record is missing");
        }
        return next;
    }

    private long readBatches(String path, long from, long until, BatchVisitor visitor) {
        DiskFile file = open(disk, path);
        try {
            long size = file.size();
            UnsafeBuffer window = new UnsafeBuffer(new byte[(int) Math.min(size, WINDOW_BYTES)]);
            long position = from;
            while (position < Math.min(size, until)) {
                int length = (int) Math.min(window.capacity(), size - position);
                readFully(file, position, window, length);
                int used = visit(path, window, length, visitor);
                if (used == 0) {
                    window = larger(path, window, length, size - position);
                }
                position += used;
            }
            return position;
        } catch (BadBatchException e) {
            throw new CorruptFileException(path, String.valueOf(e.getMessage()));
        } finally {
            file.close();
        }
    }

    /**
     * Opens a file that was found in an earlier directory listing.
     *
     * @throws CorruptFileException if the file has since been deleted
     */
    static DiskFile open(Disk disk, String path) {
        try {
            return disk.open(path, OpenMode.READ);
        } catch (DiskException e) {
            if (e.kind() == DiskException.Kind.NOT_FOUND) {
                throw new CorruptFileException(path, "it no longer exists");
            }
            throw e;
        }
    }

    /** Enlarges the buffer for a batch that does not fit, after checking its length. */
    private static UnsafeBuffer larger(String path, UnsafeBuffer window, int length, long remaining) {
        boolean whole = length == remaining || length < RecordBatch.LENGTH_PREFIX_BYTES;
        long batchBytes = whole ? Long.MAX_VALUE : RecordBatch.LENGTH_PREFIX_BYTES
                + (long) window.getInt(Long.BYTES, ByteOrder.BIG_ENDIAN);
        if (batchBytes > Math.min(remaining, LARGEST_BATCH_BYTES)) {
            throw new CorruptFileException(path, "it ends within a batch");
        }
        return new UnsafeBuffer(new byte[(int) batchBytes]);
    }

    private void readFully(DiskFile file, long position, UnsafeBuffer into, int length) {
        int read = new BadSectors().read(disk, file, position, into, 0, length);
        if (read != length) {
            throw new DiskException(DiskException.Kind.IO_ERROR, file.path(), "read " + read + " of " + length
                    + " bytes", null);
        }
    }

    private int visit(String path, UnsafeBuffer window, int length, BatchVisitor visitor) {
        cursor.wrap(window, 0, length);
        int end = 0;
        BatchCursor.Step step = cursor.next();
        while (step == BatchCursor.Step.BATCH) {
            if (!cursor.batch().isCrcValid()) {
                throw new CorruptFileException(path, "a batch has a wrong checksum");
            }
            end = cursor.position();
            visitor.onBatch(cursor.batch());
            step = cursor.next();
        }
        if (step == BatchCursor.Step.CORRUPT) {
            throw new CorruptFileException(path, cursor.problem());
        }
        return end;
    }
}
