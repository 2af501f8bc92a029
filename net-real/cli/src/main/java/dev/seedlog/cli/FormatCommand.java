package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataVersion;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.node.FormatOptions;
import dev.seedlog.node.FormatProgram;
import dev.seedlog.real.SystemRandom;
import dev.seedlog.record.CodecInstances;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Formats the directories of a node before its first start. */
@Command(name = "format", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Formats the directories of a node before its first start.", "",
            "Controllers with controller.quorum.voters need it, with the same cluster id on each. With",
            "controller.quorum.bootstrap.servers, only the first controller needs it, with --standalone. All other",
            "nodes format their directories themselves.", ""},
        footer = {"", "Exit status: 0 formatted, 2 usage or configuration, 5 formatting failed."})
public final class FormatCommand implements Callable<Integer> {

    private final Map<String, String> environment;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Option(names = {"-t", "--cluster-id"}, paramLabel = "ID", required = true,
            description = "The cluster id, the same for all nodes.")
    @LateInit
    private String clusterId;

    @Option(names = {"-s", "--standalone"},
            description = "Makes this controller the only voter of a new quorum; others can be added later.")
    private boolean standalone;

    @Option(names = {"-g", "--ignore-formatted"},
            description = "Skips directories that are formatted already.")
    private boolean ignoreFormatted;

    @Option(names = {"-r", "--release-version"}, paramLabel = "VERSION",
            description = "The Kafka release whose metadata version and features the new cluster has (default: 4.3).")
    private @Nullable String release;

    @Option(names = {"-f", "--feature"}, paramLabel = "NAME=LEVEL",
            description = "Sets the level of a feature, instead of the release's; repeatable.")
    private List<String> levels = new ArrayList<>();

    @Option(names = {"-S", "--add-scram"}, paramLabel = "CREDENTIAL",
            description = {"Adds a user, so that brokers can log in to each other from the first start:",
                "SCRAM-SHA-256=[name=NAME,password=PASSWORD]; repeatable, and the same for all controllers."})
    private List<String> credentials = new ArrayList<>();

    /** Uses the environment of this process. */
    public FormatCommand() {
        this(System.getenv());
    }

    FormatCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        PrintWriter err = spec.commandLine().getErr();
        return OfflineTool.exitStatusOf(spec, () -> {
            NodeConfig config = options.configure(environment, err);
            Formatter.format(config, new FormatProgram(config, CodecInstances.fastest(),
                    new FormatOptions(clusterId, standalone, ignoreFormatted, features(), credentials())));
            spec.commandLine().getOut().println("formatted " + String.join(", ", config.logDirs()) + " for node "
                    + config.nodeId() + " of cluster " + clusterId);
        });
    }

    private List<MetadataRecord> credentials() {
        SystemRandom random = new SystemRandom();
        return credentials.stream().map(text -> ScramCredentialText.parse(text, random)).toList();
    }

    private ClusterFeatures features() {
        return ClusterFeatures.byDefault(release == null ? MetadataVersion.LATEST : MetadataVersion.parse(release))
                .with(levels);
    }
}
