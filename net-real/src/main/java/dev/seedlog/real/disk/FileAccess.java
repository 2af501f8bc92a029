package dev.seedlog.real.disk;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Set;

/**
 * The permissions for files and directories that a node creates ({@code seedlog.file.access}). Permissions are set at
 * creation, so there is no window in which another user could open the file. The process's umask can only remove
 * permissions. Existing files are not changed.
 */
public enum FileAccess {
    /** Only the node's user has access. */
    OWNER("rwx------", "rw-------"),
    /** The group may also read. */
    GROUP("rwxr-x---", "rw-r-----"),
    /** The umask alone decides, as in Kafka. */
    UMASK("rwxrwxrwx", "rw-rw-rw-");

    private final FileAttribute<Set<PosixFilePermission>> ofDirectory;
    private final FileAttribute<Set<PosixFilePermission>> ofFile;

    FileAccess(String ofDirectory, String ofFile) {
        this.ofDirectory = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(ofDirectory));
        this.ofFile = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(ofFile));
    }

    /** The access in a node's configuration. */
    public static FileAccess of(Config config) {
        return valueOf(config.getRequiredString(BrokerConfigKeys.SEEDLOG_FILE_ACCESS).toUpperCase(Locale.ROOT));
    }

    /** Creates a directory and its missing parents. */
    public void createDirectories(Path directory) throws IOException {
        Files.createDirectories(directory, ifSupported(directory, ofDirectory));
    }

    /** Opens a file, which the options may create. */
    public FileChannel open(Path file, Set<? extends OpenOption> options) throws IOException {
        return FileChannel.open(file, options, ifSupported(file, ofFile));
    }

    private static FileAttribute<?>[] ifSupported(Path path, FileAttribute<?> permissions) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {permissions} : new FileAttribute<?>[0];
    }
}
