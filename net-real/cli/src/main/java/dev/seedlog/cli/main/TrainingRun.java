package dev.seedlog.cli.main;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.HostPort;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.cli.StartCommand;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The training run that {@code bin/seedlog} uses to create the JVM's class data sharing archive. Starts a node, runs
 * the most common commands against it, and stops it.
 */
public final class TrainingRun {

    /** A build waits for this run, and the commands work without the archive. */
    private static final long TIMEOUT_SECONDS = 30;
    private static final List<String> CLIENTS = List.of("topic create t", "topic list", "produce t", "topic describe t",
            "consume t --from -1h --until end --group g --json", "group describe g", "status");

    private TrainingRun() {
    }

    /** Runs in the directory of the only argument. */
    public static void main(String[] arguments) {
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(ExitStatus.FAILURE));
        TlsTraining.run();
        Map<String, Supplier<Object>> commands = Main.commands();
        commands.put("start", () -> new StartCommand(TrainingRun::runClients));
        System.exit(run(commands, "start", "--stop-when-ready", "--dir", arguments[0],
                "--override", "listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:0",
                "--override", "offsets.topic.num.partitions=1", "--override", "group.initial.rebalance.delay.ms=0"));
    }

    private static void runClients(HostPort bootstrap) {
        System.setIn(new ByteArrayInputStream("key value\n".getBytes(UTF_8)));
        for (String command : CLIENTS) {
            run(Main.commands(), (command + " -b " + bootstrap).split(" "));
        }
    }

    private static int run(Map<String, Supplier<Object>> commands, String... arguments) {
        return SeedlogCommand.execute(SeedlogCommand.commandLine(commands, arguments), arguments);
    }
}
