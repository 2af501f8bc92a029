package dev.seedlog.specs.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The released commits, and the files that {@code specs/releases} keeps of them. */
final class Releases {

    /** The root of the checkout. Surefire runs a module's tests in the module's folder. */
    static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    private static final Path FOLDER = ROOT.resolve("specs/releases");
    private static final int NAME_LENGTH = 9;

    private Releases() {
    }

    /** The abbreviated commits, oldest first. */
    static List<String> all() {
        try {
            return Files.readAllLines(FOLDER.resolve("released.txt")).stream().filter(line -> !line.startsWith("#"))
                    .map(commit -> commit.substring(0, NAME_LENGTH)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path folderOf(String release) {
        return FOLDER.resolve(release);
    }

    /** The golden files of the latest release, which include the files of all earlier releases. */
    static Path goldenFiles() {
        return folderOf(all().getLast()).resolve("golden.zip");
    }
}
