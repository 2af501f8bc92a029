package dev.seedlog.sim.storm;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A small in-memory file system that can be filled up without affecting other file systems. */
public final class SmallDisk implements Closeable {

    private static final int MEBIBYTE = 1 << 20;
    private static final long PATIENCE_SECONDS = 10;

    private final Path at;
    private final AtomicBoolean isMounted = new AtomicBoolean(true);

    private SmallDisk(Path at) {
        this.at = at;
    }

    /**
     * Mounts it on a directory, which is created if necessary.
     *
     * @throws IOException if mounting is not permitted
     */
    public static SmallDisk mount(Path at, long sizeBytes) throws IOException {
        Files.createDirectories(at);
        run("mount", "-t", "tmpfs", "-o", "size=" + sizeBytes, "tmpfs", at.toString());
        SmallDisk disk = new SmallDisk(at);
        Runtime.getRuntime().addShutdownHook(new Thread(disk::close, "unmount"));
        return disk;
    }

    private Path filler() {
        return at.resolve("filler");
    }

    void fill() {
        try (OutputStream out = Files.newOutputStream(filler())) {
            byte[] block = new byte[MEBIBYTE];
            for (int size = block.length; size > 0;) {
                size = tryWrite(out, block, size) ? size : size / 2;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean tryWrite(OutputStream out, byte[] block, int size) {
        try {
            out.write(block, 0, size);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Frees the space again. */
    void free() {
        try {
            Files.deleteIfExists(filler());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Unmounts the file system and discards its files. This also happens when the JVM shuts down. */
    @Override
    public void close() {
        try {
            if (isMounted.getAndSet(false)) {
                run("umount", "-l", at.toString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to unmount " + at, e);
        }
    }

    private static void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes()).strip();
        try {
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException(said.isEmpty() ? String.join(" ", command) + " failed" : said);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
