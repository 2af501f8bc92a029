package dev.seedlog.cli.client;

import dev.seedlog.base.HostPort;
import dev.seedlog.real.NodeListener;
import java.util.concurrent.CompletableFuture;

/**
 * Fails a CLI command if the event loop that runs its Kafka protocol clients reports a fatal error.
 *
 * @param failure completed with the reason for the failure
 */
public record LoopEnd(CompletableFuture<CommandFailure> failure) implements NodeListener {

    @Override
    public void ready(HostPort bootstrap) {
        // A command does not listen.
    }

    @Override
    public void fatal(int exitStatus, String why) {
        failure.complete(CommandFailure.failed(why));
    }

    @Override
    public void stopped() {
        // Only the command ends the loop.
    }
}
