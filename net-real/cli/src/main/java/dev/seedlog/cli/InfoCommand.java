package dev.seedlog.cli;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.node.tool.StorageInfo;
import dev.seedlog.node.tool.ToolShard;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Describes a node's log directories. The output format matches {@code kafka-storage info}, because scripts parse it.
 */
@Command(name = "info", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Shows whether the directories of a node are formatted, and for which cluster.", "",
            "The command is read-only, and can be used while the node is running.", ""},
        footer = {"", "Exit status: 0 all are formatted, 1 a directory has a problem, 2 usage or configuration."})
@Examples("seedlog info --config server.properties")
public final class InfoCommand implements Callable<Integer> {

    private final Map<String, String> environment;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Mixin
    private NodeOptions options = new NodeOptions();

    private boolean hasProblems;

    /** Uses the environment of this process. */
    public InfoCommand() {
        this(System.getenv());
    }

    InfoCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        int status = OfflineTool.exitStatusOf(spec, () -> {
            StorageInfo info = read(options.read(environment, spec.commandLine().getErr()));
            print(info);
            hasProblems = !info.problems().isEmpty();
        });
        return hasProblems ? ExitStatus.VIOLATION : status;
    }

    private static StorageInfo read(NodeConfig config) throws IOException {
        AtomicReference<StorageInfo> info = new AtomicReference<>();
        OfflineTool.run("info", config, (env, control) -> new ToolShard(() -> {
            info.set(StorageInfo.read(env.disk(), config));
            control.stopped();
        }));
        return requireNonNull(info.get());
    }

    private void print(StorageInfo info) {
        PrintWriter out = spec.commandLine().getOut();
        printList(out, "Found log directory:", "Found log directories:", info.directories());
        MetaProperties identity = info.identity();
        if (identity != null) {
            out.println(new String(identity.encode(), StandardCharsets.ISO_8859_1).lines()
                    .collect(Collectors.joining(", ", "Found metadata: {", "}")));
            out.println();
        }
        printList(out, "Found problem:", "Found problems:", info.problems());
    }

    private static void printList(PrintWriter out, String singular, String plural, List<String> items) {
        if (!items.isEmpty()) {
            out.println(items.size() == 1 ? singular : plural);
            items.forEach(item -> out.println("  " + item));
            out.println();
        }
    }
}
