package dev.seedlog.cli.main;

import dev.seedlog.cli.ExitStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The run whose loaded classes {@code bin/seedlog} has the JVM archive. It starts a node, which serves a client and
 * stops.
 */
public final class TrainingRun {

    /** A user waits for this run, and the command works without its archive. */
    private static final long TIMEOUT_SECONDS = 30;

    private TrainingRun() {
    }

    /** Runs in the directory of the only argument. */
    public static void main(String[] arguments) {
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(ExitStatus.FAILURE));
        Main.main(new String[] {"start", "--stop-when-ready", "--dir", arguments[0],
            "--override", "listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:0",
            "--override", "offsets.topic.num.partitions=1", "--override", "group.initial.rebalance.delay.ms=0"});
    }
}
