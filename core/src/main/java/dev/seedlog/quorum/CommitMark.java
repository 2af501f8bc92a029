package dev.seedlog.quorum;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.SmallFiles;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The offset below which this replica's metadata log is both committed and flushed. A restarted replica never drops
 * these records, and knows that its log is damaged if one is missing.
 *
 * <p>The file is overwritten with each commit and never flushed. It survives a kill. After a power failure it may be
 * older or invalid, and the checkpoint of high watermarks remains as a lower bound. Kafka ignores it.
 */
final class CommitMark {

    /** The name of the file in the directory of the metadata log. */
    static final String FILE = ".seedlog_committed";

    private static final int SIZE_BYTES = 2 * Long.BYTES;
    /** The file has the offset and its product with this odd number, which reveals a torn write. */
    private static final long CHECK_FACTOR = 0x9E3779B97F4A7C15L;

    private final Disk disk;
    private final String path;
    private @Nullable DiskFile file;
    private long offset;

    /** Continues the mark in a log's directory. */
    CommitMark(Disk disk, String directory) {
        this.disk = disk;
        this.path = directory + "/" + FILE;
        this.offset = read(disk, directory, "");
    }

    /**
     * The offset in a log's directory; 0 if the file is missing or invalid.
     *
     * @param ending the suffix of a file that was set aside; empty for the one in use
     */
    static long read(Disk disk, String directory, String ending) {
        byte[] bytes = SmallFiles.read(disk, directory + "/" + FILE + ending);
        if (bytes == null || bytes.length != SIZE_BYTES) {
            return 0;
        }
        UnsafeBuffer content = new UnsafeBuffer(bytes);
        long found = content.getLong(0, ByteOrder.BIG_ENDIAN);
        return found > 0 && content.getLong(Long.BYTES, ByteOrder.BIG_ENDIAN) == found * CHECK_FACTOR ? found : 0;
    }

    /** The content of the file. */
    static byte[] encode(long offset) {
        UnsafeBuffer content = new UnsafeBuffer(new byte[SIZE_BYTES]);
        content.putLong(0, offset, ByteOrder.BIG_ENDIAN);
        content.putLong(Long.BYTES, offset * CHECK_FACTOR, ByteOrder.BIG_ENDIAN);
        return content.byteArray();
    }

    /** Writes the offset if it is higher than the last one. */
    void advanceTo(long committedOffset) {
        if (committedOffset <= offset) {
            return;
        }
        offset = committedOffset;
        if (file == null) {
            file = disk.open(path, OpenMode.CREATE);
        }
        file.write(0, new BufferSlice[] {BufferSlice.of(encode(offset))}, 1);
    }

    void close() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
