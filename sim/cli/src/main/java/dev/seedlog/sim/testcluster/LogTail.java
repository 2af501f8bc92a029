package dev.seedlog.sim.testcluster;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.RecordBatch;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Reads each committed batch of a partition once, from the segment files of whichever replica commits it first. */
final class LogTail {

    private long nextOffset;
    /** The segment that was read last, or null. Committed batches stay in place until the segment is compacted. */
    private @Nullable Path segment;
    /** The position after the last batch that was read from {@link #segment}. */
    private long position;

    long nextOffset() {
        return nextOffset;
    }

    /** Passes on the new batches below the high watermark. Must be called on the event loop that owns the log. */
    void read(Path directory, long highWatermark, Consumer<RecordBatch> receiver) throws IOException {
        if (highWatermark <= nextOffset) {
            return;
        }
        TreeMap<Long, Path> segments = new TreeMap<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, file -> file.toString().endsWith(LogFileNames.LOG))) {
            files.forEach(file -> segments.put(LogFileNames.offsetOf(file.getFileName().toString()), file));
        }
        for (Path file : segments.subMap(Objects.requireNonNullElse(segments.floorKey(nextOffset), 0L), highWatermark)
                .values()) {
            position = file.equals(segment) ? position : 0;
            segment = file;
            try (FileChannel channel = FileChannel.open(file)) {
                readSegment(channel, highWatermark, receiver);
            }
        }
    }

    private void readSegment(FileChannel file, long highWatermark, Consumer<RecordBatch> receiver) throws IOException {
        while (nextOffset < highWatermark && position < file.size()) {
            RecordBatch header = readBatch(file, RecordBatch.HEADER_SIZE_BYTES);
            if (header.nextOffset() > highWatermark) {
                return;
            }
            if (header.nextOffset() > nextOffset) {
                receiver.accept(readBatch(file, header.sizeBytes()));
                nextOffset = header.nextOffset();
            }
            position += header.sizeBytes();
        }
    }

    private RecordBatch readBatch(FileChannel file, int sizeBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException(segment + " ends within the batch at position " + position);
            }
        }
        return new RecordBatch().wrap(new UnsafeBuffer(bytes), 0);
    }
}
