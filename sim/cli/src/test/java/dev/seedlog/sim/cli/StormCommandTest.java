package dev.seedlog.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.SeedlogCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The output of {@code seedlog storm}, and the arguments that it rejects. ci/cluster/storm.sh runs a storm with faults.
 */
@Tag("slow")
class StormCommandTest {

    @TempDir
    private Path directory;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int storm(String... options) {
        CommandLine line = SimMain.commandLine();
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        String[] arguments = new String[options.length + 1];
        arguments[0] = "storm";
        System.arraycopy(options, 0, arguments, 1, options.length);
        return SeedlogCommand.execute(line, arguments);
    }

    @Test
    void reportsAnUnknownFaultWithTheKnownOnes() {
        assertEquals(ExitStatus.USAGE, storm("--without", "kill,flood"));
        assertTrue(err.toString().contains("'flood'") && err.toString().contains("kill, kill-all"), err.toString());
    }

    @Test
    void rejectsANonEmptyFolder() throws IOException {
        Files.writeString(directory.resolve("mine"), "mine");
        assertEquals(ExitStatus.USAGE, storm("--dir", directory.toString()));
        assertTrue(err.toString().contains("not empty"), err.toString());
        assertEquals("mine", Files.readString(directory.resolve("mine")));
    }

    @Test
    void anUnwritableHistoryIsReportedBeforeTheStorm() {
        assertEquals(ExitStatus.USAGE, storm("--history", directory.resolve("missing/history.edn").toString(), "--dir",
                directory.resolve("cluster").toString(), "--nodes", "1", "--for", "1s", "--without", "full-disk"));
        assertTrue(err.toString().contains("history.edn: failed to write"), err.toString());
        assertEquals("", out.toString());
    }

    @Test
    void aClusterNeedsNodesAndAStormTime() {
        assertEquals(ExitStatus.USAGE, storm("--nodes", "0", "--without", "full-disk", "--dir", directory.toString()));
        assertTrue(err.toString().contains("--nodes 0"), err.toString());
        assertEquals(ExitStatus.USAGE, storm("--for", "soon"));
    }

    @Test
    void theVerdictInJsonIsTheLastLine() {
        assertEquals(ExitStatus.OK, storm("--nodes", "1", "--for", "1s", "--without", "full-disk", "--json", "--dir",
                directory.toString()), err.toString());
        List<String> lines = out.toString().lines().toList();
        assertTrue(lines.getLast().contains("\"verdict\":\"valid\""), out.toString());
    }
}
