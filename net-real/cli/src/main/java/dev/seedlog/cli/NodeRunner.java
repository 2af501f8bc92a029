package dev.seedlog.cli;

import dev.seedlog.base.config.node.NodeConfig;

/** Runs a node in this process. */
@FunctionalInterface
public interface NodeRunner {

    /**
     * Runs a node until SIGTERM or its failure.
     *
     * @param config the configuration
     * @param stopWhenReady whether it stops after it has served a client; {@code bin/seedlog} creates the class data
     *     archive in such a run
     * @return the exit status, see {@link ExitStatus}
     */
    int run(NodeConfig config, boolean stopWhenReady);
}
