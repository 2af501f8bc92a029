package dev.seedlog.logging;

import dev.seedlog.real.disk.FileAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * An append-only file that is rotated by size. The file is reopened for every batch, so an operator can move or delete
 * the file at any time. The JDK's {@code FileHandler} is not used, because it can neither retry a failed write nor
 * create files with restricted permissions.
 */
record AuditFile(Path path, long maxBytes, FileAccess access) {

    private static final int ROTATED_FILES = 9;

    /**
     * Appends complete lines. After a failure, call this method again with the same buffer: a partially written line is
     * then terminated, and written again in full.
     *
     * @param flush whether to fsync the file afterwards
     */
    void append(ByteBuffer lines, boolean flush) throws IOException {
        while (lines.position() > 0 && lines.get(lines.position() - 1) != '\n') {
            lines.position(lines.position() - 1);
        }
        long sizeBytes = Files.isRegularFile(path) ? Files.size(path) : 0;
        if (sizeBytes >= maxBytes) {
            rotate();
            sizeBytes = 0;
        }
        try (FileChannel file = access.open(path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND))) {
            if (sizeBytes > 0 && byteAt(sizeBytes - 1) != '\n') {
                file.write(ByteBuffer.wrap(new byte[] {'\n'}));
            }
            while (lines.hasRemaining()) {
                file.write(lines);
            }
            if ((flush || file.size() >= maxBytes) && Files.isRegularFile(path)) {
                file.force(false);
            }
        }
    }

    private byte byteAt(long position) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            file.read(one, position);
            return one.get(0);
        }
    }

    /** Shifts files only up to the first unused number, so that retrying a failed rotation deletes nothing more. */
    private void rotate() throws IOException {
        int last = 1;
        while (last < ROTATED_FILES && Files.exists(numbered(last))) {
            last++;
        }
        for (int number = last; number > 0; number--) {
            Files.move(numbered(number - 1), numbered(number), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Path numbered(int number) {
        return number == 0 ? path : path.resolveSibling(path.getFileName() + "." + number);
    }
}
