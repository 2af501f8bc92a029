package dev.seedlog.node;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.MetadataReplayException;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.node.shard.WorkerShards;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Terminates a node after a fatal error. Configuration errors terminate the node immediately. After other errors, the
 * worker shards get up to one second to send their pending responses.
 */
final class NodeFailure {

    private static final Logger LOG = LoggerFactory.getLogger(NodeFailure.class);
    private static final int CONFIGURATION = 2;
    private static final int FAILURE = 5;
    private static final long FLUSH_LIMIT_NANOS = Nanos.ofSeconds(1);

    private final NodeControl control;
    private final WorkerShards workers;
    private final Runnable onFailure;
    private final Timer flushLimit;
    @LateInit
    private String reason;
    private boolean failed;

    /**
     * No failure yet; {@code onFailure} runs before the node ends.
     *
     * @param onFailure runs when {@link #fail} is first called, before the node terminates
     */
    NodeFailure(NodeControl control, WorkerShards workers, Timers timers, Runnable onFailure) {
        this.control = control;
        this.workers = workers;
        this.onFailure = onFailure;
        this.flushLimit = timers.create("response flush", this::end);
    }

    boolean hasFailed() {
        return failed;
    }

    /** Runs a startup or shutdown step. Expected exceptions terminate the node with an error message. */
    void guard(Runnable step) {
        try {
            step.run();
        } catch (ConfigException | NetworkException | IllegalStateException | UnsupportedFeatureException
                | MetadataReplayException e) {
            failed = true;
            control.fatal(CONFIGURATION, String.valueOf(e.getMessage()));
        } catch (CorruptFileException | DiskException | LogDirectoryOffline e) {
            fail(String.valueOf(e.getMessage()));
        }
    }

    void fail(String why) {
        if (!failed) {
            failed = true;
            LOG.error("Stopping the node because of an error: {}", why);
            reason = why;
            onFailure.run();
            flushLimit.startIn(FLUSH_LIMIT_NANOS);
            workers.flushResponses(this::end);
        }
    }

    private void end() {
        flushLimit.stop();
        control.fatal(FAILURE, reason);
    }
}
