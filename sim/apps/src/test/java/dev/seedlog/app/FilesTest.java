package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertProcessFails;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each process has a directory of its own, and changes no other file. */
class FilesTest {

    /** All processes share this name, as they share the default of {@code state.dir}. */
    private static final String STATE = System.getProperty("java.io.tmpdir") + "/state";

    private final List<Long> sizes = new ArrayList<>();

    private void appendUnderLock() throws Exception {
        var file = new FileOutputStream(STATE, true);
        assertNotNull(file.getChannel().tryLock());
        sizes.add(Files.size(Path.of(STATE)));
        try (var buffered = new BufferedOutputStream(file)) {
            file.write(1);
            buffered.write(2);
            Thread.currentThread().join();
        }
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void writtenBytesSurviveACrashButNotTheirDisk(Simulation sim) {
        var app = sim.process("app", this::appendUnderLock);
        sim.process("other", this::appendUnderLock);
        sim.runFor(ofSeconds(1));
        app.crash();
        sim.runFor(ofSeconds(2));
        app.loseDisk();
        sim.runFor(ofSeconds(2));

        assertEquals(List.of(0L, 0L, 1L, 0L), sizes);
    }

    @Test
    void aRunLeavesNothingBehind() {
        List<Path> files = new ArrayList<>();
        SMALL.run(sim -> sim.process("app", () -> {
            files.add(Files.createTempDirectory("work"));
            files.add(File.createTempFile("upload", null).toPath());
            System.setProperty("app.home", files.get(0).toString());
        }).awaitExit());

        files.forEach(file -> assertFalse(Files.exists(file.getParent().getParent())));
        assertNull(System.getProperty("app.home"));
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aDirectoryIsListedByName() throws IOException {
        Path directory = Files.createDirectories(Path.of(STATE));
        for (String name : List.of("c", "a", "e", "b", "d")) {
            Files.createFile(directory.resolve(name));
        }

        assertEquals("abcde", String.join("", directory.toFile().list()));
        try (var files = Files.list(directory)) {
            assertEquals(List.of(directory.toFile().listFiles()), files.map(Path::toFile).toList());
        }
    }

    @Test
    void filesThatAreLeftOpenAreDeletedToo() {
        List<File> files = new ArrayList<>();
        List<AutoCloseable> unclosed = new ArrayList<>();
        SMALL.run(sim -> sim.process("app", () -> {
            files.add(new File(STATE));
            unclosed.add(new FileOutputStream(STATE));
            unclosed.add(new FileInputStream(STATE));
            unclosed.add(new RandomAccessFile(STATE, "r"));
        }).awaitExit());
        assertFalse(files.get(0).exists(), () -> "the file is held by " + unclosed);
    }

    @Test
    void noFileLeavesTheDirectory(@TempDir Path outside) {
        assertProcessFails(() -> Files.createFile(Path.of(STATE, "../../other")), "writes to", "java.io.tmpdir");
        assertProcessFails(() -> Files.move(Files.createFile(Path.of(STATE)), outside.resolve("a")), "writes to");
        assertProcessFails(() -> File.createTempFile("upload", null, outside.toFile()), "writes to");
        assertProcessFails(() -> Files.createSymbolicLink(Path.of(STATE), outside), "creates a symbolic link");
        assertEquals(0, outside.toFile().list().length);
    }
}
