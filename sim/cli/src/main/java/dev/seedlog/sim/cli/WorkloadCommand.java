package dev.seedlog.sim.cli;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.AgronaAccess;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.security.ClientSecurity;
import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.client.ClientProperties;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.sim.live.FaultInjector;
import dev.seedlog.sim.live.LiveRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Implements {@code seedlog workload}, which runs the simulator's workload clients against an existing cluster and
 * checks their operation history.
 */
@Command(name = "workload", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class, sortOptions = false,
        description = {"Runs the simulator's workload against a live cluster, and checks it.", "",
            "The clients create their own topics, produce, consume with and without groups, and send admin"
                    + " requests. You may kill and restart brokers during the run. Afterwards, every partition"
                    + " must be fully readable, and the client history is checked."},
        footer = {"Exit status: 0 no violation, 1 a violation, 2 usage error, 3 not every partition could be read"
                + " in time, 5 the clients themselves failed."})
@Examples("seedlog workload --bootstrap localhost:9092 --for 30s")
final class WorkloadCommand implements Callable<Integer> {

    private static final String MANY_HOSTS = ",";
    /** The default of {@code seedlog cluster}. With fewer replicas, the checks of this number hold as well. */
    private static final int REPLICAS = 3;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = "--bootstrap", paramLabel = "HOST:PORT", required = true,
            description = "A comma-separated list of bootstrap brokers.")
    @LateInit
    private String bootstrap;

    @Option(names = "--command-config", paramLabel = "FILE", description = "A Kafka client properties file for TLS"
            + " and SASL. The names of all topics, groups and transactional ids begin with workload-.")
    private @Nullable Path clientProperties;

    @Option(names = "--kafka", description = "Use when some brokers run Apache Kafka. Tolerates records above the"
            + " high watermark reported in a response, and uses only settings that Kafka 3.9 supports.")
    private boolean hasKafkaBrokers;

    @Option(names = "--history", paramLabel = "FILE", description = "Writes the client operation history to this file.")
    private @Nullable Path historyFile;

    @Option(names = "--json", description = "Prints the verdict as one JSON object on the last line.")
    private boolean json;

    @Option(names = "--for", paramLabel = "TIME", defaultValue = "30s",
            description = "How long to run the workload, such as 30s or 5m (default: ${DEFAULT-VALUE}).")
    private @Nullable String duration;

    @Option(names = "--stop-file", paramLabel = "FILE", description = "Stops the workload early once this file exists.")
    private @Nullable Path stopFile;

    @Option(names = "--seed", paramLabel = "N",
            description = "The seed for the workload (default: a new seed for each run).")
    private @Nullable String seed;

    @Override
    public Integer call() throws IOException {
        LiveRun.Plan plan;
        ClientSecurity security;
        try {
            security = clientProperties == null ? ClientSecurity.NONE
                    : ClientSecurity.of(ClientProperties.read(clientProperties, System.getenv()));
            SeedChoice choice = SeedChoice.of(seed, null, duration);
            long seconds = requireNonNull(choice.limit()).toSeconds();
            plan = new LiveRun.Plan(brokers(), choice.first(), choice.limit().toNanos(),
                    Math.toIntExact(seconds * LiveClients.BATCHES_PER_SECOND),
                    "workload-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "-", REPLICAS,
                    hasKafkaBrokers);
            AgronaAccess.verify();
        } catch (IllegalArgumentException | IllegalStateException | ArithmeticException | ConfigException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
        HistoryFile history = new HistoryFile(spec, historyFile);
        spec.commandLine().getOut().println("seed " + plan.seed() + ", topics " + plan.prefix() + "*");
        spec.commandLine().getOut().flush();
        return new LiveClients(spec, history, json).withSecurity(security).withStopFile(stopFile)
                .run(plan, FaultInjector.NONE, List::of);
    }

    private List<HostPort> brokers() {
        List<HostPort> brokers = new ArrayList<>();
        for (String each : bootstrap.split(MANY_HOSTS)) {
            brokers.add(HostPort.parse(each.strip()));
        }
        return brokers;
    }
}
