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
import java.util.regex.Pattern;

/**
 * Provides access to a container's files and environment variables.
 *
 * @param root the container's file system root; a temporary directory in tests
 * @param environment the environment variables
 */
record Container(Path root, Map<String, String> environment) {

    /** The fields of a line in {@code mountinfo}; see proc(5). */
    private static final int MOUNT_ROOT = 3;
    private static final int MOUNT_POINT = 4;
    /** Docker, podman and containerd name an anonymous volume by 64 hexadecimal digits. */
    private static final Pattern ANONYMOUS_VOLUME = Pattern.compile(".*/[0-9a-f]{64}(/_data)?");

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

    /**
     * The directories at which the user has mounted a volume; none if the kernel does not tell. Anonymous volumes are
     * left out, and so is a tmpfs at /tmp, which comes with a read-only root.
     */
    List<String> mountPoints() {
        try {
            return Files.readAllLines(path("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> !(line.contains(" /tmp ") && line.contains(" - tmpfs ")))
                    .map(line -> line.split(" "))
                    .filter(fields -> !ANONYMOUS_VOLUME.matcher(fields[MOUNT_ROOT]).matches())
                    .map(fields -> fields[MOUNT_POINT]).toList();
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
                    + (Files.exists(file) ? "belongs to another user, or is not a text file"
                            : "does not exist; mount it"));
        }
    }
}
