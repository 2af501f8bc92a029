package dev.seedlog.cli;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.node.tool.FormatProgram;
import dev.seedlog.real.SystemRandom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats log directories on this host. */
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
        OfflineTool.runAudited("format", "NODE:" + config.nodeId(), true, config, program, List.of());
    }

    /** Whether a node has been formatted. */
    static boolean isFormatted(NodeConfig node) {
        return Files.exists(identityOf(node));
    }

    /** A node's log directories and metadata log directory, without duplicates. */
    static List<String> directoriesOf(NodeConfig node) {
        return Stream.concat(node.logDirs().stream(), Stream.of(node.metadataLogDir())).distinct().toList();
    }

    /** The directories of a node that are formatted. */
    static List<String> formatted(NodeConfig node) {
        return directoriesOf(node).stream()
                .filter(directory -> Files.exists(Path.of(directory, LogFileNames.META_PROPERTIES))).toList();
    }

    private static Path identityOf(NodeConfig node) {
        return Path.of(node.metadataLogDir(), LogFileNames.META_PROPERTIES);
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
        return DirectoryIds.random(new SystemRandom()).toString();
    }
}
