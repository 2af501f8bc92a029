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
 * Deletes files without waiting for their pages and blocks. The kernel frees those in the call that drops the last
 * reference, which takes long for a whole segment. So a large file stays open until a helper thread closes it.
 */
final class Unlinks {
    private static final long LARGE_BYTES = 4L << 20;
    /** The limit of descriptors that wait. Further files are freed by the calling shard. */
    private static final int MAX_WAITING = 16;

    private final ThreadPoolExecutor closer;

    Unlinks(ThreadPoolExecutor closer) {
        this.closer = closer;
    }

    /** Removes the name at once; from any shard. */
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
