package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compares an encoding with a file in {@code core/src/test/golden}. Stored data outlives releases, so
 * {@code GoldenFilesAreFrozenTest} rejects a change to a released golden file: add a format version with a new file,
 * and keep decoding the old file.
 */
public final class GoldenFile {

    private GoldenFile() {
    }

    /** Returns the golden file's bytes. Also writes the actual bytes to {@code target/golden}, for comparison. */
    public static byte[] assertMatches(String name, byte[] actual) {
        try {
            Files.write(Files.createDirectories(Path.of("target/golden")).resolve(name), actual);
            byte[] golden = Files.readAllBytes(Path.of("src/test/golden", name));
            assertArrayEquals(golden, actual, "the stored format has changed; see target/golden/" + name);
            return golden;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
