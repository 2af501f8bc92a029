package dev.seedlog.cli;

import dev.seedlog.cli.help.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds example commands for trying out a local cluster. The commands are indented and can be run as printed. */
final class NextSteps {

    /** The address that client commands use by default. */
    private static final String DEFAULT_ADDRESS = "localhost:9092";

    private NextSteps() {
    }

    /**
     * The lines for a cluster.
     *
     * @param launcher the command as the user types it
     * @param address the address of a node
     * @param security null if the cluster is not secure
     */
    static List<String> of(String launcher, String address, @Nullable ClusterSecurity security) {
        String seedlog = ShellWord.of(launcher);
        List<String> lines = new ArrayList<>(List.of("", "Try this in another terminal:"));
        if (!address.equals(DEFAULT_ADDRESS)) {
            lines.add("  export SEEDLOG_BOOTSTRAP_SERVER=" + address);
        }
        if (security != null) {
            lines.add("  export SEEDLOG_COMMAND_CONFIG=" + ShellWord.of(security.clientProperties("admin").toString()));
        }
        lines.addAll(List.of(
                "  " + seedlog + " status",
                "  " + seedlog + " topic create orders -p 6 --if-not-exists",
                "  seq 10 | " + seedlog + " produce orders",
                "  " + seedlog + " consume orders --group billing -n 4",
                "  " + seedlog + " group describe billing"));
        if (security != null) {
            Path alice = security.clientProperties("alice");
            lines.addAll(List.of("", "Those commands run as the superuser admin. The user alice needs ACLs:",
                    "  " + seedlog + " acl create --principal alice --consumer --topic orders --group billing",
                    "  " + seedlog + " consume orders --group billing -n 6 --command-config "
                            + ShellWord.of(alice.toString())));
        }
        return lines;
    }
}
