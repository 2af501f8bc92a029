package dev.seedlog.cli;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.node.FormatProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats log directories on this machine. */
final class Formatter {

    private Formatter() {
    }

    /**
     * Formats the directories of a node.
     *
     * @throws ConfigException if they must not be formatted
     * @throws IOException if formatting fails
     */
    static void format(NodeConfig config, FormatProgram program) throws IOException {
        OfflineTool.run("format", config, program);
    }

    /** Whether a node has been formatted. */
    static boolean isFormatted(NodeConfig node) {
        return Files.exists(identityOf(node));
    }

    private static Path identityOf(NodeConfig node) {
        return Path.of(node.metadataLogDir(), "meta.properties");
    }

    /** The cluster id of these nodes, or a new one. */
    static @Nullable String clusterIdOf(List<NodeConfig> nodes) throws IOException {
        for (NodeConfig node : nodes) {
            Path file = identityOf(node);
            if (isFormatted(node)) {
                try {
                    return MetaProperties.decode(file.toString(), Files.readAllBytes(file)).clusterId();
                } catch (CorruptFileException e) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        }
        SecureRandom random = new SecureRandom();
        String id;
        do {
            id = new Uuid(random.nextLong(), random.nextLong()).toString();
            // A leading dash would look like an option.
        } while (id.startsWith("-"));
        return id;
    }
}
