package dev.seedlog.real.disk;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.WindowsHandles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * Opens, renames and deletes a node's files on Windows, using {@link WindowsHandles}. Thread-safe.
 *
 * <p>These operations share one monitor, which is acquired before any channel's lock. A rename or deletion waits for
 * running flushes of the affected files, so it can stall the node's event loops for the duration of an fsync.
 */
final class WindowsFiles {

    private final WindowsHandles handles = new WindowsHandles();

    synchronized FileChannel open(Path file, Set<OpenOption> options, FileAccess access) throws IOException {
        boolean isWritable = options.contains(StandardOpenOption.WRITE);
        return new ReopenableChannel(this, file, access.open(file, options), isWritable);
    }

    synchronized WindowsHandles.Registration register(Path file, ReopenableChannel channel) {
        return handles.register(keyOf(file), channel);
    }

    synchronized void rename(Path from, Path to) throws IOException {
        try {
            handles.rename(keyOf(from), keyOf(to),
                    () -> run(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE)));
        } catch (UncheckedIOException e) {
            throw requireNonNull(e.getCause());
        }
    }

    synchronized void delete(Path path) throws IOException {
        try {
            handles.delete(keyOf(path), () -> run(() -> {
                Files.delete(path);
                return path;
            }));
        } catch (UncheckedIOException e) {
            throw requireNonNull(e.getCause());
        }
    }

    private static void run(Platform.Operation<Path> operation) {
        try {
            Platform.retryWhileInUse(operation);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String keyOf(Path path) {
        return Platform.withSlashes(path.toAbsolutePath().normalize());
    }
}
