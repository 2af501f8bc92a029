package dev.seedlog.cli;

import dev.seedlog.cli.help.ShellWord;
import dev.seedlog.real.disk.Platform;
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
        String seedlog = quote(launcher);
        List<String> lines = new ArrayList<>(List.of("", "Try this in another terminal:"));
        if (!address.equals(DEFAULT_ADDRESS)) {
            lines.add(Platform.IS_WINDOWS ? "  set SEEDLOG_BOOTSTRAP_SERVER=" + address
                    : "  export SEEDLOG_BOOTSTRAP_SERVER=" + address);
        }
        if (security != null) {
            String admin = security.clientProperties("admin").toString();
            lines.add(Platform.IS_WINDOWS ? "  set " + quote("SEEDLOG_COMMAND_CONFIG=" + admin)
                    : "  export SEEDLOG_COMMAND_CONFIG=" + quote(admin));
        }
        lines.addAll(List.of(
                "  " + seedlog + " status",
                "  " + seedlog + " topic create orders -p 6 --if-not-exists",
                (Platform.IS_WINDOWS ? "  (for /l %i in (1,1,10) do @echo %i) | " : "  seq 10 | ")
                        + seedlog + " produce orders",
                "  " + seedlog + " consume orders --group billing -n 4",
                "  " + seedlog + " group describe billing"));
        if (security != null) {
            Path alice = security.clientProperties("alice");
            lines.addAll(List.of("", "Those commands run as the superuser admin. The user alice needs ACLs:",
                    "  " + seedlog + " acl create --principal alice --consumer --topic orders --group billing",
                    "  " + seedlog + " consume orders --group billing -n 6 --command-config "
                            + quote(alice.toString())));
        }
        return lines;
    }

    /** Quotes a word for cmd.exe on Windows, and for bash elsewhere. */
    private static String quote(String word) {
        return Platform.IS_WINDOWS ? '"' + word + '"' : ShellWord.of(word);
    }
}
