package dev.seedlog.real.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadPoolExecutor;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Deletes files without waiting for the kernel to free their cached pages and disk blocks. The kernel does that work in
 * the system call that drops the last reference, which is slow for a full segment. A large file is therefore kept open
 * during deletion, and a helper thread closes it afterwards.
 */
final class Unlinks {
    private static final long LARGE_BYTES = 4L << 20;
    /** The maximum number of descriptors waiting to be closed. Additional files are freed by the calling shard. */
    private static final int MAX_WAITING = 16;

    private final ThreadPoolExecutor closer;

    Unlinks(ThreadPoolExecutor closer) {
        this.closer = closer;
    }

    /** Unlinks the file immediately. May be called from any shard. */
    void delete(Path path) throws IOException {
        FileChannel last = closer.getQueue().size() < MAX_WAITING ? openIfLarge(path) : null;
        try {
            Files.delete(path);
        } finally {
            if (last != null) {
                closer.execute(() -> CloseHelper.quietClose(last));
            }
        }
    }

    private static @Nullable FileChannel openIfLarge(Path path) {
        try {
            return path.toFile().length() < LARGE_BYTES ? null : FileChannel.open(path, StandardOpenOption.READ);
        } catch (IOException e) {
            // The deletion needs no descriptor, and reports its own errors.
            return null;
        }
    }
}
