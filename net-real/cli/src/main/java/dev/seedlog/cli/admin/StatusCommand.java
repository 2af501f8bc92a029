package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.help.Examples;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the health of a cluster. */
@Command(name = "status", description = {"Shows the health of brokers, the quorum, partitions and the object store.",
    "A cluster is healthy if all brokers and controllers respond, all replicas are in sync, and tiering works. Only the"
            + " topics that the user may describe are checked."},
        footer = {"", "Exit status: 0 healthy, 1 unhealthy, 2 usage or configuration, 3 no response from the cluster,"
                + " 5 rejected or failed, 130 interrupted."})
@Examples({"seedlog status", "seedlog status --watch -b broker1:9092,broker2:9092"})
public final class StatusCommand extends ClientCommand {

    private static final String CLEAR_SCREEN = "\u001B[H\u001B[J";
    private static final long INTERVAL_MS = 2_000;

    @Option(names = {"-w", "--watch"}, description = "Refreshes the status every two seconds until Ctrl-C, even if no"
            + " broker responds. With --json, prints one line per refresh.")
    private boolean watch;

    @Option(names = {"-a", "--all"},
            description = "Lists all unhealthy partitions, as --json does, not only the worst.")
    private boolean all;

    StatusCommand() {
    }

    @Override
    protected void run(ClientSession session) {
        if (watch) {
            watch(session);
            return;
        }
        ClusterStatus status = ClusterStatus.of(session, all || isJson());
        print(status.report());
        if (!status.isHealthy()) {
            throw new CommandFailure(CommandFailure.Kind.UNHEALTHY, "the cluster is unhealthy");
        }
    }

    private void watch(ClientSession session) {
        do {
            ObjectDescription report = reportOrOutage(session).field("TIME", OffsetDateTime.now(ZoneId.systemDefault())
                    .truncatedTo(ChronoUnit.SECONDS).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME));
            if (isJson()) {
                print(report);
            } else if (terminal().isInteractive()) {
                // A notice would scroll the screen.
                session.muteWaitNotices();
                terminal().print(CLEAR_SCREEN + terminal().screen().fit(report.text(true), "'seedlog status'"
                        + " shows all"));
            } else {
                terminal().print("\n" + report.text(false));
            }
        } while (session.sleep(INTERVAL_MS));
        throw new CommandFailure(CommandFailure.Kind.INTERRUPTED, List.of());
    }

    private ObjectDescription reportOrOutage(ClientSession session) {
        try {
            return ClusterStatus.of(session, all || isJson()).report();
        } catch (CommandFailure e) {
            if (e.kind() != CommandFailure.Kind.UNAVAILABLE) {
                throw e;
            }
            return new ObjectDescription().field("HEALTH", "unavailable").field("PROBLEMS",
                    List.of(requireNonNull(e.getMessage())));
        }
    }
}
