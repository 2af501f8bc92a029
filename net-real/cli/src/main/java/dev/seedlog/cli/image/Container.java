package dev.seedlog.cli.image;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files and variables of a container.
 *
 * @param root the root of its file system; a temporary directory in tests
 * @param environment its variables
 */
record Container(Path root, Map<String, String> environment) {

    /** The field of a line in {@code mountinfo} that has the mount point; see proc(5). */
    private static final int MOUNT_POINT = 4;

    /** The place of an absolute path of the image. */
    Path path(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    /** The value of a variable, unless it is unset or empty. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /** The entry that gives a key the value of a variable. */
    Optional<ConfigEntry> entry(String key, String variable) {
        return variable(variable).map(value -> new ConfigEntry(key, value, sourceOf(variable)));
    }

    static String sourceOf(String variable) {
        return "environment variable " + variable;
    }

    /** The directories at which volumes are mounted; none if the kernel does not tell. */
    List<String> mountPoints() {
        try {
            return Files.readAllLines(path("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.split(" ")[MOUNT_POINT]).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * The text of a file, without the line breaks at its end.
     *
     * @param source the reason for reading it, for the error
     * @throws ConfigException if the file cannot be read
     */
    static String read(Path file, String source) {
        try {
            return Files.readString(file).replaceFirst("\n+\\z", "");
        } catch (IOException e) {
            throw new ConfigException("The file " + file + " (" + source + ") "
                    + (Files.exists(file) ? "belongs to another user, or is no text" : "does not exist; mount it"));
        }
    }
}
