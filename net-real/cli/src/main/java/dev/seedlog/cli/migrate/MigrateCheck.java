package dev.seedlog.cli.migrate;

import dev.seedlog.cli.NodeInspection;
import dev.seedlog.cli.NodeOptions;
import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ConnectionOptions;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.TerminalCommand;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.node.migration.MigrationCheck;
import dev.seedlog.node.migration.MigrationFindings;
import dev.seedlog.node.migration.MigrationFindings.Kind;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the migration check ({@link MigrationCheck}) and prints the findings. */
@Command(name = "check", description = {"Checks for obstacles and behavior changes before a migration or rollback.",
    "Reads a node's configuration and directories in the same way as at startup. The command is read-only, and can be"
            + " used while the node is running. With -b or --command-config, it also checks the running cluster, which"
            + " must be healthy."},
        footer = {"", "Exit status: 0 ready, 1 blocked, 2 usage, 3 no response from the cluster, 5 rejected or failed,"
                + " 130 interrupted."})
@Examples({"seedlog migrate check -b kafka1:9092", "seedlog migrate check --config server.properties --heap 6g",
    "seedlog migrate check --config server.properties --back"})
final class MigrateCheck extends TerminalCommand {

    private static final Pattern HEAP = Pattern.compile("([1-9]\\d{0,5})([mg])", Pattern.CASE_INSENSITIVE);
    private static final long MIB = 1024 * 1024;
    private static final long GIB = 1024 * MIB;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Option(names = "--heap", paramLabel = "SIZE",
            description = "The heap size planned for Seedlog, such as 512m or 6g. Default: this command's heap size.")
    private @Nullable String heap;

    @Option(names = "--back", description = "Checks whether the node can be safely rolled back to Kafka.")
    private boolean back;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    private final MigrationFindings findings = new MigrationFindings();

    @Override
    protected void run() {
        MigrationCheck check =
                back ? MigrationCheck.toKafka(findings) : MigrationCheck.toSeedlog(findings, heapBytes());
        ObjectDescription report = new ObjectDescription().field("MIGRATE TO", back ? "Kafka" : "Seedlog");
        if (node.isGiven() || !connection.isGiven()) {
            checkNode(check, report);
        } else {
            findings.add(Kind.NOT_CHECKED, "The settings and files of the nodes. Run this on each node, with --config");
        }
        if (connection.isGiven()) {
            withSession(connection, session -> new ClusterInspection(session, findings).run(check));
        } else {
            findings.add(Kind.NOT_CHECKED, "The health of the cluster. Add -b while it runs");
        }
        int obstacles = findings.of(Kind.OBSTACLE).size();
        print(report.field("RESULT", obstacles == 0 ? "ready" : "blocked").sentences("OBSTACLES", list(Kind.OBSTACLE))
                .sentences("CHANGES", list(Kind.CHANGE)).sentences("NOT CHECKED", list(Kind.NOT_CHECKED)));
        if (obstacles > 0) {
            throw new CommandFailure(CommandFailure.Kind.UNHEALTHY,
                    obstacles + (obstacles == 1 ? " obstacle blocks" : " obstacles block") + " the migration");
        }
    }

    private void checkNode(MigrationCheck check, ObjectDescription report) {
        // Settings that only Seedlog rejects or ignores do not matter to Kafka.
        NodeInspection inspection =
                new NodeInspection(node, terminal().environment(), findings, back ? new MigrationFindings() : findings);
        try {
            inspection.run(check, connection.isGiven() ? Kind.NOT_CHECKED : Kind.OBSTACLE);
        } catch (IOException e) {
            throw CommandFailure.failed("cannot check the directories: " + e.getMessage());
        }
        report.field("NODE", inspection.nodeId());
        if (!back) {
            report.field("HEAP", Cell.ofBytes(heapBytes()));
        }
    }

    private List<String> list(Kind kind) {
        return findings.of(kind).stream().map(text -> isJson() ? text : "- " + text).toList();
    }

    private long heapBytes() {
        if (heap == null) {
            return Runtime.getRuntime().maxMemory();
        }
        Matcher size = HEAP.matcher(heap);
        if (!size.matches()) {
            throw CommandFailure.usage("--heap '" + heap + "' is not a size such as 512m or 6g");
        }
        return Long.parseLong(size.group(1)) * (size.group(2).equalsIgnoreCase("g") ? GIB : MIB);
    }
}
