package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.real.NodeListener;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.real.disk.FileAccess;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a program that works on the directories of a stopped node. */
final class OfflineTool {

    private static final long TIMEOUT_MS = 600_000;

    /** The work of a command. */
    interface Work {

        /** Does it. */
        void run() throws IOException;
    }

    private OfflineTool() {
    }

    /** Runs the work of a command, prints its error, and returns the exit status. */
    static int exitStatusOf(CommandSpec spec, Work work) {
        PrintWriter err = spec.commandLine().getErr();
        try {
            work.run();
            return ExitStatus.OK;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> err.println(spec.qualifiedName() + ": " + problem));
            return ExitStatus.USAGE;
        } catch (IllegalArgumentException | IllegalStateException e) {
            err.println(spec.qualifiedName() + ": " + e.getMessage());
            return ExitStatus.USAGE;
        } catch (IOException e) {
            err.println(spec.qualifiedName() + ": " + e.getMessage());
            return ExitStatus.FAILURE;
        }
    }

    /**
     * Runs a program to its end.
     *
     * @throws ConfigException if it rejects the configuration or the directories
     * @throws IOException if it fails
     */
    static void run(String name, NodeConfig config, NodeProgram program) throws IOException {
        Ending ending = new Ending();
        RealNodeOptions options = RealNodeOptions.named(name + "-" + config.nodeId())
                .withFileAccess(FileAccess.of(config.config()));
        try (RealNode node = RealNode.start(options, program, ending)) {
            if (!node.awaitEnd(TIMEOUT_MS)) {
                throw new IOException(name + " did not end in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(name + " was interrupted", e);
        }
        if (ending.reason != null && ending.status == ExitStatus.USAGE) {
            throw new ConfigException(ending.reason);
        } else if (ending.reason != null) {
            throw new IOException(ending.reason);
        }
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
