package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.FormatProgram;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.real.SystemRandom;
import dev.seedlog.record.CodecInstances;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Formats a node's log directories before the node first starts. */
@Command(name = "format", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Formats the directories of a node before its first start.", "",
            "Run this command with the same cluster id on each controller that bootstraps a cluster: every controller"
                    + " in controller.quorum.voters or --initial-controllers, or the single --standalone controller."
                    + " Other nodes can format their directories automatically. The options match kafka-storage.",
            "", "Missing directories are created, unless another directory of the node is formatted already.", ""},
        footer = {"", "Exit status: 0 formatted, 2 usage or configuration, 5 formatting failed."})
@Examples("seedlog format --config server.properties --cluster-id my-cluster")
public final class FormatCommand implements Callable<Integer> {

    private final Map<String, String> environment;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Option(names = {"-t", "--cluster-id"}, paramLabel = "ID", required = true, preprocessor = UuidWithDash.class,
            description = "The cluster id, the same for all nodes.")
    @LateInit
    private String clusterId;

    @Option(names = {"-s", "--standalone"},
            description = "Makes this controller the only voter of a new quorum; others can be added later.")
    private boolean standalone;

    @Option(names = {"-I", "--initial-controllers"}, paramLabel = "LIST",
            description = "The initial voters of a new quorum, the same for all controllers: ID@HOST:PORT:DIRECTORY_ID"
                    + " for each, separated by commas.")
    private @Nullable String initialControllers;

    @Option(names = {"-N", "--no-initial-controllers"},
            description = "Sets no initial voters (default). Use for a static quorum, or to join a running quorum.")
    private boolean noInitialControllers;

    @Option(names = {"-g", "--ignore-formatted"},
            description = "Skips directories that are formatted already.")
    private boolean ignoreFormatted;

    @Option(names = {"-r", "--release-version"}, paramLabel = "VERSION",
            description = "The Kafka release that determines the initial metadata version and feature levels (default:"
                    + " 4.4).")
    private @Nullable String release;

    @Option(names = {"-f", "--feature"}, paramLabel = "NAME=LEVEL",
            description = "Overrides the release's default level for a feature; repeatable.")
    private List<String> levels = new ArrayList<>();

    @Option(names = {"-S", "--add-scram"}, paramLabel = "CREDENTIAL",
            description = "Adds a user, so that brokers can authenticate to each other from the first start:"
                    + " SCRAM-SHA-256=[name=NAME,password=PASSWORD]; repeatable, and the same for all controllers.")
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
            NodeConfig config = options.read(environment, err);
            ClusterFeatures features = ClusterFeatures.of(release, levels, config.voters().isEmpty());
            FormatProgram program = new FormatProgram(config, CodecInstances.fastest(),
                    new FormatOptions(clusterId, voters(), ignoreFormatted, features, credentials()));
            List<String> before = Formatter.formatted(config);
            // Beside a formatted directory, a missing one may be on a disk that is not mounted.
            options.prepare(config, before.isEmpty(), err);
            Formatter.format(config, program);
            List<String> added = Formatter.formatted(config).stream().filter(path -> !before.contains(path)).toList();
            spec.commandLine().getOut().println((added.isEmpty() ? "already formatted: " + String.join(", ", before)
                    : "formatted " + String.join(", ", added)) + " for node " + config.nodeId() + " of cluster "
                    + clusterId);
        });
    }

    private InitialVoters voters() {
        if (Stream.of(standalone, initialControllers != null, noInitialControllers).filter(set -> set).count() > 1) {
            throw new ConfigException("--standalone, --initial-controllers and --no-initial-controllers are mutually"
                    + " exclusive");
        }
        if (initialControllers != null) {
            return InitialVoters.parse(initialControllers);
        }
        return standalone ? InitialVoters.STANDALONE : InitialVoters.NONE;
    }

    private List<MetadataRecord> credentials() {
        SystemRandom random = new SystemRandom();
        return credentials.stream().map(text -> ScramCredentialText.parse(text, random)).toList();
    }

    /** Older Kafka versions generated cluster ids that start with a dash (KAFKA-13741), and can look like an option. */
    static final class UuidWithDash implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec option,
                Map<String, Object> info) {
            if (arguments.isEmpty() || !arguments.peek().matches("-[\\w-]{21}")
                    || command.optionsMap().containsKey(arguments.peek())) {
                return false;
            }
            option.setValue(arguments.pop());
            return true;
        }
    }
}
