package dev.seedlog.real.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the reopening of real channels, which works on every operating system. */
class WindowsFilesTest {

    private final WindowsFiles files = new WindowsFiles();
    @TempDir
    private Path root;

    private FileChannel create(String name) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return files.open(root.resolve(name),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
                FileAccess.OWNER);
    }

    private static void append(FileChannel channel, String text) throws IOException {
        channel.write(StandardCharsets.UTF_8.encode(text));
    }

    @Test
    void appendsContinueAfterARenameAndSimilarNamesAreUnaffected() throws IOException {
        try (FileChannel moved = create("t-1/log"); FileChannel other = create("t-10/log")) {
            append(moved, "a");
            files.rename(root.resolve("t-1"), root.resolve("moved"));
            append(moved, "b");
            append(other, "c");
        }
        assertEquals("ab", Files.readString(root.resolve("moved/log")));
        assertEquals("c", Files.readString(root.resolve("t-10/log")));
    }

    @Test
    void aFailedReplacementLeavesTheTargetUsable() throws IOException {
        try (FileChannel target = create("log")) {
            assertThrows(NoSuchFileException.class, () -> files.rename(root.resolve("missing"), root.resolve("log")));
            append(target, "a");
        }
        assertEquals("a", Files.readString(root.resolve("log")));
    }

    @Test
    void aDeletedFileIsIndependentOfANewFileWithItsName() throws IOException {
        try (FileChannel deleted = create("t-0/log")) {
            append(deleted, "old");
            files.delete(root.resolve("t-0/log"));
            create("t-0/log").close();
            files.rename(root.resolve("t-0"), root.resolve("moved"));
            append(deleted, "er");
            assertEquals(5, deleted.size());
        }
        assertEquals("", Files.readString(root.resolve("moved/log")));
    }

    @Test
    void anotherThreadCanWriteDuringRenames() throws Exception {
        try (FileChannel channel = create("0/log")) {
            FutureTask<Long> writer = new FutureTask<>(() -> {
                for (int i = 0; i < 5_000; i++) {
                    append(channel, "a");
                }
                return channel.size();
            });
            new Thread(writer).start();
            for (int i = 0; i < 100; i++) {
                files.rename(root.resolve(String.valueOf(i)), root.resolve(String.valueOf(i + 1)));
            }
            assertEquals(5_000, writer.get());
        }
    }
}
