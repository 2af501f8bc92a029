package dev.seedlog.sim.testcluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.SecurityProtocol;
import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.registry.BrowserGuard;
import dev.seedlog.sim.driver.ClusterSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Implements {@code seedlog test-cluster}. */
@Command(name = "test-cluster", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        sortOptions = false,
        description = {"Runs a temporary cluster with an HTTP API for fault injection.", "",
            "All brokers run in this process, and their data is deleted when it exits. The first line of output is a"
                    + " JSON object with their addresses and the URL of the API. If SEEDLOG_TEST_TOKEN is set, the API"
                    + " requires it as a bearer token. See specs/guides/test-any-language.md."})
@Examples("seedlog test-cluster --topic orders --partitions 3")
public final class TestClusterCommand implements Callable<Integer> {

    static final String TOKEN_VARIABLE = "SEEDLOG_TEST_TOKEN";
    private static final int MAX_BROKERS = 5;
    private static final long CLEANUP_SECONDS = 30;

    @Spec
    @LateInit
    private CommandSpec spec;

    @Option(names = "--brokers", paramLabel = "N", description = "The number of brokers, from 1 to 5 (default: 3).")
    private int brokers = 3;

    @Option(names = "--topic", paramLabel = "NAME", split = ",",
            description = "Topics to create at startup and after each reset.")
    private String[] topics = {};

    @Option(names = "--partitions", paramLabel = "N", description = "The default partition count (default: 1).")
    private int partitions = 1;

    @Option(names = "--override", paramLabel = "NAME=VALUE", description = "A setting for all brokers.")
    private String[] settings = {};

    @Option(names = "--ports", paramLabel = "PORT", split = ",",
            description = "A client port for each broker (default: free ports).")
    private List<Integer> ports = new ArrayList<>();

    @Option(names = "--http-port", paramLabel = "PORT", description = "The port of the API (default: a free port).")
    private int httpPort;

    @Option(names = "--host", paramLabel = "HOST", description = "The address to listen on (default: 127.0.0.1). Any"
            + " address other than loopback requires SEEDLOG_TEST_TOKEN.")
    private String host = ClientAddresses.LOOPBACK;

    @Option(names = "--advertise", paramLabel = "ADDRESS", split = ",",
            description = "How clients reach the brokers: one HOST, or a HOST:PORT for each broker.")
    private List<String> advertised = new ArrayList<>();

    @Option(names = "--security", paramLabel = "PROTOCOL", description = "The clients' protocol: PLAINTEXT (default),"
            + " SSL, SASL_PLAINTEXT or SASL_SSL. SASL also enables ACLs.")
    private SecurityProtocol security = SecurityProtocol.PLAINTEXT;

    @Option(names = "--container-host", paramLabel = "HOST", description = "Adds a listener for containers, which"
            + " reach this host as HOST. For a name such as host.docker.internal, it listens on the container engine's"
            + " bridge, or else on loopback.")
    private @Nullable String containerHost;

    @Option(names = "--schema-registry", description = "Also runs a schema registry for tests.")
    private boolean hasRegistry;

    @Option(names = "--schema-registry-port", paramLabel = "PORT",
            description = "Runs the schema registry on this port (default: a free port).")
    private int registryPort;

    @Option(names = "--exit-on-eof", description = "Exits when standard input closes, such as when the parent dies.")
    private boolean exitsOnEof;

    private final CountDownLatch stopRequested = new CountDownLatch(1);

    @Override
    public Integer call() throws InterruptedException {
        CompletableFuture<Boolean> cleanedUp = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopRequested.countDown();
            cleanedUp.completeOnTimeout(false, CLEANUP_SECONDS, TimeUnit.SECONDS).join();
        }));
        try {
            serve();
            return ExitStatus.OK;
        } catch (IllegalArgumentException | ConfigException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        } catch (AssertionError | UncheckedIOException e) {
            spec.commandLine().getErr().println("seedlog test-cluster: " + e.getMessage());
            return ExitStatus.FAILURE;
        } finally {
            cleanedUp.complete(true);
        }
    }

    private void serve() throws InterruptedException {
        if (brokers < 1 || brokers > MAX_BROKERS) {
            throw new IllegalArgumentException("--brokers must be from 1 to " + MAX_BROKERS + ", not " + brokers);
        }
        ClusterSpec clusterSpec = ClusterSpec.of(brokers, topics, partitions, settings);
        String token = System.getenv().getOrDefault(TOKEN_VARIABLE, "").strip();
        BrowserGuard guard = new BrowserGuard(Stream.concat(Stream.of(host), advertised.stream())
                .map(address -> address.replaceFirst(":\\d+$", "")).toList());
        try (ControlServer server = new ControlServer(new InetSocketAddress(host, httpPort), token, guard);
                ClientAddresses addresses = new ClientAddresses(brokers, host, ports, advertised, containerHost,
                        security);
                ControlledCluster cluster = new ControlledCluster(clusterSpec, addresses)) {
            if (hasRegistry || registryPort != 0) {
                cluster.registry().start(new InetSocketAddress(host, registryPort), addresses.advertised(1).host(),
                        guard, cluster);
            }
            server.start(Route.allOf(cluster), () -> new ClusterSnapshot(cluster, "Test cluster", "").toHtml());
            HostPort api = new HostPort(addresses.advertised(1).host(), server.port());
            spec.commandLine().getOut().println(cluster.describe().put("url", "http://" + api)
                    .put("page_url", "http://" + api + server.pagePath()));
            spec.commandLine().getOut().flush();
            if (exitsOnEof) {
                Thread reader = new Thread(this::awaitEof, "standard input");
                reader.setDaemon(true);
                reader.start();
            }
            stopRequested.await();
            server.interruptCalls();
        }
    }

    private void awaitEof() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // An unreadable input is as good as closed.
        }
        stopRequested.countDown();
    }
}
