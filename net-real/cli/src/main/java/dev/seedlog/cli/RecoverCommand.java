package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.node.tool.RecoverProgram;
import dev.seedlog.record.CodecInstances;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code seedlog recover}, which rebuilds a metadata quorum that has lost a majority of its disks. By
 * default, the command uses the newest surviving copy of the metadata log.
 */
@Command(name = "recover", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Rebuilds a metadata quorum that has lost a majority of its disks.", "",
            "Every controller and broker has a copy of the metadata. This command compares the local copy with the"
                    + " copies in --from, and shows a plan to install the newest copy as this controller's metadata"
                    + " log. Nothing changes without --execute, and replaced files are kept. See"
                    + " specs/guides/repair.md."},
        footer = {"Exit status: 0 success, 2 usage, configuration or no usable copy, 5 a disk has failed."})
@Examples({"seedlog recover --config server.properties --from copy",
    "seedlog recover --config server.properties --from copy --execute"})
public final class RecoverCommand implements Callable<Integer> {

    private final Map<String, String> environment;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Option(names = "--from", paramLabel = "DIR",
            description = "A directory with meta.properties and __cluster_metadata-0 of another node; repeatable.")
    private List<Path> sources = new ArrayList<>();

    @Option(names = "--use", paramLabel = "DIR",
            description = "Uses the copy in this directory even if it is not the newest.")
    private @Nullable Path chosen;

    @Option(names = "--execute", description = "Executes the plan. All nodes of the cluster must be stopped.")
    private boolean execute;

    /** Uses the environment of this process. */
    public RecoverCommand() {
        this(System.getenv());
    }

    RecoverCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        return OfflineTool.exitStatusOf(spec, () -> {
            NodeConfig config = options.configure(environment, err);
            RecoverOptions recover = new RecoverOptions(sources.stream().map(each -> named(each, config)).toList(),
                    chosen == null ? null : named(chosen, config), execute);
            List<String> output = new CopyOnWriteArrayList<>();
            Consumer<String> print = out::println;
            OfflineTool.runAudited("recover", "NODE:" + config.nodeId(), execute, config,
                    new RecoverProgram(config, CodecInstances.fastest(), recover, print.andThen(output::add)), output);
        });
    }

    /** The absolute path, or the configured one if it is this node's own directory. */
    private static String named(Path directory, NodeConfig config) {
        Path absolute = directory.toAbsolutePath().normalize();
        return absolute.equals(Path.of(config.metadataLogDir()).toAbsolutePath().normalize())
                ? config.metadataLogDir() : absolute.toString();
    }
}
