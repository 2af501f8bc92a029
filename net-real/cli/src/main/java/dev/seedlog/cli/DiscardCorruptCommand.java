package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.node.tool.DiscardCorruptProgram;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code seedlog discard-corrupt}, which discards corrupt records that cannot be repaired from any other
 * replica. The corrupt bytes are quarantined, leaving a gap in the log.
 */
@Command(name = "discard-corrupt", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        sortOptions = false,
        description = {"Discards corrupt records that no replica can repair.", "",
            "Shows a partition's corrupt batches on this broker. With --execute, quarantines those batches and leaves a"
                    + " gap in the log, so that the replica is considered intact. Other corrupt replicas then fetch"
                    + " from this replica. See specs/guides/repair.md."},
        footer = {"Exit status: 0 success, 2 usage or configuration, 5 the log cannot be read or written."})
@Examples("seedlog discard-corrupt --config server.properties orders-0")
public final class DiscardCorruptCommand implements Callable<Integer> {

    @Spec
    @LateInit
    private CommandSpec spec;

    @Parameters(paramLabel = "PARTITION", description = "The topic and the partition, such as orders-0.")
    @LateInit
    private String partition;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Option(names = "--execute", description = "Executes the plan. This broker must be stopped.")
    private boolean execute;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        return OfflineTool.exitStatusOf(spec, () -> {
            NodeConfig config = options.configure(System.getenv(), spec.commandLine().getErr());
            List<String> output = new CopyOnWriteArrayList<>();
            Consumer<String> print = out::println;
            OfflineTool.runAudited("discard-corrupt", "PARTITION:" + partition, execute, config,
                    new DiscardCorruptProgram(config, partition, execute, print.andThen(output::add)), output);
        });
    }
}
