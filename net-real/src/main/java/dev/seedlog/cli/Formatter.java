package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.node.FormatProgram;
import dev.seedlog.real.NodeListener;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.real.disk.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/** Formats log directories on this machine. */
final class Formatter {

    private static final long TIMEOUT_MS = 60_000;

    private Formatter() {
    }

    /**
     * Formats the directories of a node.
     *
     * @throws ConfigException if they must not be formatted
     * @throws IOException if formatting fails
     */
    static void format(NodeConfig config, FormatProgram program) throws IOException {
        Ending ending = new Ending();
        RealNodeOptions options = RealNodeOptions.named("format-" + config.nodeId())
                .withFileAccess(FileAccess.of(config.config()));
        try (RealNode node = RealNode.start(options, program, ending)) {
            if (!node.awaitEnd(TIMEOUT_MS)) {
                throw new IOException("formatting did not end in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("formatting was interrupted", e);
        }
        if (ending.reason != null && ending.status == ExitStatus.USAGE) {
            throw new ConfigException(ending.reason);
        } else if (ending.reason != null) {
            throw new IOException(ending.reason);
        }
    }

    /** Whether a node has been formatted. */
    static boolean isFormatted(NodeConfig node) {
        return Files.exists(identityOf(node));
    }

    private static Path identityOf(NodeConfig node) {
        return Path.of(node.metadataLogDir(), "meta.properties");
    }

    /** The cluster id of these nodes, or a new one. */
    static String clusterIdOf(List<NodeConfig> nodes) throws IOException {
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

    /** Receives the result. */
    private static final class Ending implements NodeListener {
        private volatile int status = ExitStatus.OK;
        private volatile String reason;

        @Override
        public void ready(HostPort bootstrap) {
            // The program serves no clients.
        }

        @Override
        public void fatal(int exitStatus, String why) {
            status = exitStatus;
            reason = why;
        }

        @Override
        public void stopped() {
            // The end of the node shows the result.
        }
    }
}
