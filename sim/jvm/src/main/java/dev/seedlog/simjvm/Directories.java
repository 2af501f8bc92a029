package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.FileHooks;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Manages a real temporary directory for each simulated host. The directories are created on first use and deleted when
 * the run ends.
 */
final class Directories {

    /** All runs of a JVM use one name, so that a run repeats even if a path gets into a record. */
    private static final String ROOT_NAME = "seedlog-run-" + UUID.randomUUID();

    private final Path root;
    private final List<Object> releasedDatabases = new ArrayList<>();

    Directories() {
        try {
            root = new File(FileHooks.markTemporaryDirectory(), ROOT_NAME).getCanonicalFile().toPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path of(String machine) {
        return root.resolve(machine);
    }

    /** The instances of RocksDB whose processes have ended. */
    List<Object> releasedDatabases() {
        return releasedDatabases;
    }

    Path create(String machine) {
        try {
            if (!Files.exists(root)) {
                // The provider has no hook, which would reject this.
                root.getFileSystem().provider().createDirectory(root);
            }
            return Files.isDirectory(of(machine)) ? of(machine) : Files.createDirectory(of(machine));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void erase(String machine) {
        erase(of(machine));
    }

    void eraseAll() {
        erase(root);
    }

    /** Servers publish their directory as a system property, and the next one would try to create it again. */
    private static void erase(Path directory) {
        if (Files.exists(directory)) {
            System.getProperties().values()
                    .removeIf(value -> value instanceof String name && name.startsWith(directory + File.separator));
            delete(directory.toFile());
        }
    }

    private static void delete(File file) {
        if (Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS)) {
            file.setWritable(true);
            Stream.ofNullable(file.listFiles()).flatMap(Stream::of).forEach(Directories::delete);
        }
        if (!file.delete()) {
            System.err.println("Seedlog failed to delete " + file + ", so later runs of this JVM will see it.");
        }
    }
}
