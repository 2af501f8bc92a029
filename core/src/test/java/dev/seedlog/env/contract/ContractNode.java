package dev.seedlog.env.contract;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.NodeProgram;

/** A process of a world under test, and the host that it runs on. */
public interface ContractNode {

    /** The host of its listeners, also for other nodes. */
    String host();

    /** A directory on the host's disk. It is empty at first and exists until the world ends. */
    String scratchDirectory();

    /** Another process on the same host: same host, same disk, same scratch directory. */
    ContractNode sibling();

    /** Starts the process. It can be started again after it has ended. */
    void start(int shards, NodeProgram program);

    /** Requests a clean stop of each shard. Returns immediately. */
    void stop();

    /**
     * Kills the process as SIGKILL does, if the world supports that.
     *
     * @return whether the process was killed
     */
    boolean kill();

    /** Whether the process was started and has not ended. */
    boolean running();

    /** The address that the program reported as ready, or null. */
    HostPort bootstrap();

    /** The exit status of the process that ended; 0 after a clean stop. */
    int exitStatus();

    /** The reason of the fatal error, or null. */
    String fatalReason();
}
