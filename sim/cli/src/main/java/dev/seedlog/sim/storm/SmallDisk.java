package dev.seedlog.sim.storm;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A small in-memory file system that can be filled up without affecting other file systems. */
final class SmallDisk implements Closeable {

    private static final int MEBIBYTE = 1 << 20;
    private static final long PATIENCE_SECONDS = 10;

    private final Path at;

    private SmallDisk(Path at) {
        this.at = at;
    }

    /**
     * Mounts it on a directory, which is created if necessary.
     *
     * @throws IOException if mounting is not permitted
     */
    static SmallDisk mount(Path at, long sizeBytes) throws IOException {
        Files.createDirectories(at);
        run("mount", "-t", "tmpfs", "-o", "size=" + sizeBytes, "tmpfs", at.toString());
        return new SmallDisk(at);
    }

    private Path filler() {
        return at.resolve("filler");
    }

    void fill() throws IOException {
        try (OutputStream out = Files.newOutputStream(filler())) {
            byte[] block = new byte[MEBIBYTE];
            for (int size = block.length; size > 0;) {
                size = tryWrite(out, block, size) ? size : size / 2;
            }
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
    void free() throws IOException {
        Files.deleteIfExists(filler());
    }

    /** Unmounts it, with everything on it. */
    @Override
    public void close() throws IOException {
        run("umount", "-l", at.toString());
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
