package dev.seedlog.cli;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares a node's log directories. The default directory and the {@code --dir} directory are created if necessary.
 * Directories listed in the configuration must already exist, unless a new node is being formatted. Otherwise, an
 * unmounted disk would be replaced by an empty directory, and the node would appear to be new.
 */
final class DataDirectories {

    private DataDirectories() {
    }

    /**
     * Creates or checks the directories. The node can do without some of them, because disks fail.
     *
     * @return a warning for each directory that cannot be used
     * @throws ConfigException if no log directory can be used, or that of the metadata log cannot
     */
    static List<String> prepare(NodeConfig config, boolean namedByOption, boolean isNewNode) {
        boolean mayCreate = isNewNode || namedByOption || !config.namesLogDirs();
        FileAccess access = FileAccess.of(config.config());
        List<String> problems = new ArrayList<>();
        for (String directory : config.logDirs()) {
            try {
                prepare(pathOf(directory), mayCreate, "log.dirs", access);
            } catch (ConfigException e) {
                if (directory.equals(config.metadataLogDir())) {
                    throw e;
                }
                problems.add(e.getMessage());
            }
        }
        if (problems.size() == config.logDirs().size()) {
            throw new ConfigException(problems);
        }
        if (!config.logDirs().contains(config.metadataLogDir())) {
            prepare(pathOf(config.metadataLogDir()), isNewNode, BrokerConfigKeys.METADATA_LOG_DIR.name(), access);
        }
        return problems;
    }

    /** In a properties file, an unescaped Windows path loses its backslashes and would name a different directory. */
    private static Path pathOf(String directory) {
        String problem = "it has a drive letter but is not absolute";
        try {
            if (!Platform.IS_WINDOWS || !directory.matches("[A-Za-z]:[^/\\\\].*")) {
                return Path.of(directory);
            }
        } catch (InvalidPathException e) {
            problem = e.getReason();
        }
        throw new ConfigException("Invalid directory '" + directory + "': " + problem
                + ". In a properties file, use forward slashes or double each backslash");
    }

    private static void prepare(Path directory, boolean mayCreate, String key, FileAccess access) {
        if (!Files.exists(directory)) {
            if (!mayCreate) {
                throw new ConfigException("The directory '" + directory + "' of " + key
                        + " does not exist. If its disk is mounted and it is new, create it");
            }
            try {
                access.createDirectories(directory);
            } catch (IOException e) {
                throw new ConfigException("The data directory '" + directory + "' cannot be created (" + e + ")");
            }
        }
        if (!Files.isDirectory(directory)) {
            throw new ConfigException("'" + directory + "' of " + key + " is not a directory");
        }
        if (!Files.isWritable(directory) || !Files.isExecutable(directory)) {
            throw new ConfigException("The directory '" + directory + "' of " + key
                    + " cannot be written by this user: it is read-only, or belongs to another user");
        }
    }
}
