package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeCodecsTest {

    @TempDir
    private Path root;

    @Test
    void theFirstWorkingDirectoryOutsideTheLogDirectoriesIsUsedAndDeleted() throws IOException {
        Path logDir = Files.createDirectory(root.resolve("logs")).toRealPath();
        Path inLogDir = Files.createDirectory(logDir.resolve("tmp"));
        Path noexec = Files.createDirectory(root.resolve("noexec"));
        Path working = Files.createDirectory(root.resolve("working"));
        List<Path> tried = new ArrayList<>();

        NativeCodecs.loadInPrivateDirectory(List.of(root.resolve("missing"), logDir, inLogDir, noexec, working, root),
                List.of(logDir), directory -> {
                    tried.add(directory);
                    assertDoesNotThrow(() -> Files.createFile(directory.resolve("library.so")));
                    if (directory.startsWith(noexec)) {
                        throw new UnsatisfiedLinkError("failed to map segment from shared object");
                    }
                });

        assertEquals(List.of(noexec, working), tried.stream().map(Path::getParent).toList());
        assertTrue(tried.stream().noneMatch(Files::exists));
    }
}
