package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.client.Times;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.StopCheck;
import dev.seedlog.client.admin.StopCost;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Reports how stopping a node would affect partition and quorum availability. Optionally waits for lagging replicas and
 * voters to catch up, so that only the unavoidable impact remains.
 */
@Command(name = "can-stop", description = {"Checks whether a broker or controller can be stopped.",
    "Stopping a node can take partitions offline or below min.insync.replicas, or leave the quorum without a majority."
            + " The check fails if this would happen because other replicas or voters are down or lagging. Unavoidable"
            + " impact, such as a single-replica topic going offline, is only reported.",
    "The user must be allowed to describe the cluster, and the node's topics with their configurations."},
        footer = {"", "Exit status: 0 the node can stop, 1 it must wait, 2 usage or configuration, 3 no response from"
                + " the cluster, 5 rejected or failed, 130 interrupted."})
@Examples({"seedlog broker can-stop 2", "seedlog broker can-stop 2 --wait"})
final class BrokerCanStop extends ClientCommand {

    private static final long INTERVAL_MS = 1_000;

    @Parameters(paramLabel = "ID", description = "The node's id.")
    private int nodeId;

    @Option(names = {"-w", "--wait"}, description = "Waits until the node can stop, even if the cluster is unreachable."
            + " Prints progress to standard error.")
    private boolean wait;

    @Option(names = "--max-wait", paramLabel = "DURATION", converter = Times.DurationConverter.class,
            description = "Like --wait, but stops retrying after this duration, such as 10m.")
    private @Nullable Duration maxWait;

    @Option(names = {"-a", "--all"}, description = "Lists all affected partitions, as --json does, not only the worst.")
    private boolean all;

    @Override
    protected void run(ClientSession session) {
        long startNanos = System.nanoTime();
        String printed = "";
        Pending<StopCost> check = check(session);
        for (String obstacle = obstacleOf(check); obstacle != null; obstacle = obstacleOf(check)) {
            if (maxWait == null ? !wait : System.nanoTime() - startNanos >= maxWait.toNanos()) {
                break;
            }
            if (!obstacle.equals(printed)) {
                warn("waiting: " + obstacle);
                printed = obstacle;
            }
            if (!session.sleep(INTERVAL_MS)) {
                throw new CommandFailure(CommandFailure.Kind.INTERRUPTED, List.of());
            }
            check = check(session);
        }
        conclude(check);
    }

    private Pending<StopCost> check(ClientSession session) {
        return session.startTask("check node " + nodeId,
                (clients, listener) -> StopCheck.start(clients.env(), clients.admin(), nodeId, listener));
    }

    /** The reason to wait; null if the node can stop. */
    private static @Nullable String obstacleOf(Pending<StopCost> check) {
        if (StopCheck.isTransient(check.error())) {
            return requireNonNull(check.failure()).getMessage();
        }
        return check.get().canStop() ? null : new StopReport(check.get()).obstacle();
    }

    private void conclude(Pending<StopCost> check) {
        if (StopCheck.isTransient(check.error())) {
            throw new CommandFailure(CommandFailure.Kind.UNAVAILABLE, requireNonNull(obstacleOf(check)));
        }
        StopReport report = new StopReport(check.get());
        print(report.report(nodeId, all || isJson()));
        if (!check.get().canStop()) {
            throw new CommandFailure(CommandFailure.Kind.UNHEALTHY,
                    "node " + nodeId + " must wait: " + report.obstacle());
        }
    }
}
