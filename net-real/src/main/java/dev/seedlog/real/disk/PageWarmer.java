package dev.seedlog.real.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Loads file ranges into the page cache. Each helper thread has its own instance. On Linux, the range is transferred to
 * the null device, which avoids copying (0.3 ms instead of 3 ms for 4 MiB). On other systems, the range is read
 * normally.
 */
final class PageWarmer {

    private static final int CHUNK_BYTES = 128 * 1024;
    private static final String NULL_DEVICE = "/dev/null";
    /** All threads share this buffer, because nothing reads it. An idle thread ends without freeing its buffers. */
    private static final ByteBuffer DISCARDED = ByteBuffer.allocateDirect(CHUNK_BYTES);
    private static final ThreadLocal<PageWarmer> OF_THREAD = ThreadLocal.withInitial(PageWarmer::new);

    private @Nullable FileChannel nullDevice = openNullDevice();

    static PageWarmer ofThread() {
        return OF_THREAD.get();
    }

    /** On other systems, a transfer may use a mapping that a null device never reads. */
    private static @Nullable FileChannel openNullDevice() {
        if (!System.getProperty("os.name").equals("Linux") || !new File(NULL_DEVICE).exists()) {
            return null;
        }
        try {
            return FileChannel.open(Path.of(NULL_DEVICE), StandardOpenOption.WRITE);
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Loads bytes from {@code position} on.
     *
     * @return their number; 0 or less at the end of the file
     */
    long warm(FileChannel file, long position, int lengthBytes) throws IOException {
        if (nullDevice != null) {
            try {
                long sent = file.transferTo(position, lengthBytes, nullDevice);
                if (sent > 0) {
                    return sent;
                }
            } catch (IOException e) {
                // The file cannot be sent; the read below shows whether it is readable.
                nullDevice.close();
                nullDevice = null;
            }
        }
        return file.read(DISCARDED.duplicate().limit(Math.min(CHUNK_BYTES, lengthBytes)), position);
    }
}
