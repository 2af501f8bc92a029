package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.logging.ConsoleCapture;
import dev.seedlog.logging.LogOutput;
import dev.seedlog.monitor.MemoryLimit;
import dev.seedlog.node.tool.ValidateProgram;
import dev.seedlog.real.plugin.SystemJaasFile;
import java.io.PrintWriter;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a node in the foreground. */
@Command(name = "start", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        sortOptions = false,
        description = {"Runs a node, until SIGTERM or Ctrl-C.", "",
            "By default, the node is a combined broker and controller that listens on localhost:9092 and stores data in"
                    + " ./data."},
        footer = {"Configuration properties use Kafka's names. The command line overrides the environment, which"
                + " overrides the file. For example, KAFKA_NUM_PARTITIONS=3 or KAFKA_CFG_NUM_PARTITIONS=3 sets"
                + " num.partitions. An invalid value is an error. An unknown name causes a warning.",
            "",
            "Environment: SEEDLOG_OPTS and KAFKA_HEAP_OPTS are JVM options. SEEDLOG_LOG_LEVEL is trace, debug, info,"
                    + " warn, error or off; SEEDLOG_LOG_FORMAT is text or json. JAVA_HOME selects the JDK.",
            "",
            "Exit status: 0 stopped by a signal or valid, 2 usage or configuration, 5 the node has failed."})
@Examples({"seedlog start",
    "seedlog start --port 19092 --dir /var/lib/seedlog",
    "seedlog start server.properties -o num.partitions=3",
    "seedlog start --dry-run server.properties"})
public final class StartCommand implements Callable<Integer> {

    private final NodeRunner runner;
    private final Map<String, String> environment;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Mixin
    private StartOptions options = new StartOptions();

    /** The launcher handles this option. Undeclared, it would mean {@code -d aemon}. */
    @Option(names = "-daemon",
            description = "Runs the node in the background. Must be the first option. Output goes to seedlog.out in"
                    + " $LOG_DIR, or in the current directory by default.")
    private boolean daemon;

    @Option(names = "--dry-run", description = "Validates the configuration, loads its certificates and plugins, and"
            + " exits. Opens no listeners or log directories, so the node may be running.")
    private boolean isDryRun;

    @Option(names = "--stop-when-ready", hidden = true, description = "Stops once the node has served a client.")
    private boolean stopWhenReady;

    /** Uses the environment and the standard streams of this process. */
    public StartCommand() {
        this(bootstrap -> {});
    }

    /** With {@code --stop-when-ready}, the node also serves this client before it stops. */
    public StartCommand(Consumer<HostPort> lastClient) {
        this(new RealNodeRunner(System.out, System.err, lastClient), System.getenv());
    }

    StartCommand(NodeRunner runner, Map<String, String> environment) {
        this.runner = runner;
        this.environment = environment;
    }

    /**
     * Runs the command without picocli if it has only a configuration file and the options that service managers
     * use. Initializing picocli takes a large part of a node's startup time, because the JVM cannot archive picocli's
     * Java 5 class files.
     *
     * @param arguments the arguments after {@code start}
     * @return the exit status; empty if picocli must parse the arguments, with a new instance of this class
     */
    public OptionalInt tryRunDirectly(List<String> arguments, PrintWriter err) {
        for (Iterator<String> next = arguments.iterator(); next.hasNext();) {
            String word = next.next();
            boolean isOption = word.startsWith("-");
            String value = isOption && next.hasNext() ? next.next() : word;
            if (value.startsWith("-") || !options.trySet(isOption ? word : "--config", value)) {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(run(err));
    }

    @Override
    public Integer call() {
        if (daemon) {
            throw new ParameterException(spec.commandLine(), "-daemon must be the first option");
        }
        return isDryRun ? validate(spec.commandLine().getOut(), spec.commandLine().getErr())
                : run(spec.commandLine().getErr());
    }

    private int validate(PrintWriter out, PrintWriter err) {
        return ConsoleCapture.during(() -> OfflineTool.exitStatusOf(spec, () -> {
            NodeConfig config = options.read(environment, err).withSasl(new SystemJaasFile());
            AllowedUrls.check(config);
            OfflineTool.run("validate", config, new ValidateProgram(config));
            MemoryLimit.ofThisProcess().warning().ifPresent(warning -> err.println("warning: " + warning));
            out.println("The configuration of node " + config.nodeId() + " is valid.");
        }));
    }

    private int run(PrintWriter err) {
        // Config providers are plugins too, so the capture starts before the configuration is read.
        return ConsoleCapture.during(() -> configureAndRun(err));
    }

    private int configureAndRun(PrintWriter err) {
        NodeConfig config;
        try {
            config = options.configure(environment, err).withSasl(new SystemJaasFile());
            AllowedUrls.check(config);
        } catch (ConfigException e) {
            e.problems().forEach(problem -> err.println("seedlog start: " + problem));
            return ExitStatus.USAGE;
        } catch (IllegalStateException e) {
            err.println("seedlog start: " + e.getMessage());
            return ExitStatus.USAGE;
        }
        LogOutput.nodeId(config.nodeId());
        return runner.run(config, stopWhenReady);
    }
}
