package dev.seedlog.sim.cli;

import static dev.seedlog.sim.replay.ScriptedRuns.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.draw.SwarmDraw;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.report.SeedResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The output, the files and the exit status of {@code seedlog replay}, and of the options that write plans. */
class ReplayCommandTest {

    private static final Function<Plan, SeedResult> PASSES = plan -> result(plan);
    private static final Function<Plan, SeedResult> LOSES_WITH_A_FAULT =
            plan -> plan.faults().isEmpty() ? result(plan) : result(plan, "lost-write");

    private final StringWriter printed = new StringWriter();
    @TempDir
    private Path dir;
    private Path plan;

    private int execute(Object command, Object... arguments) {
        CommandLine line = new CommandLine(command);
        line.setOut(new PrintWriter(printed, true));
        line.setErr(new PrintWriter(printed, true));
        return SeedlogCommand.execute(line, Arrays.stream(arguments).map(String::valueOf).toArray(String[]::new));
    }

    private void assertPrinted(String text) {
        assertTrue(printed.toString().contains(text), printed.toString());
    }

    @BeforeEach
    void writeThePlanOfASeed() {
        plan = dir.resolve("plan.edn");
        assertEquals(0, execute(new SimCommand(seed -> result(SwarmDraw.draw(seed))), "--seed", 7, "--plan", plan));
    }

    @Test
    void thePlanOfASeedRepeatsItsRun() {
        assertEquals(0, execute(new ReplayCommand(PASSES), plan));
        assertPrinted("The run is the same as the saved one.");
    }

    @Test
    void aFailingPlanShrinksToAStoryAFileAndATest() throws IOException {
        Path small = dir.resolve("small.edn");

        assertEquals(1, execute(new ReplayCommand(LOSES_WITH_A_FAULT), plan, "--shrink", "--plan", small, "--java",
                dir.resolve("LostTest.java")));

        assertPrinted(" runs to 1 fault, 0 clients, 1 node, ");
        assertPrinted("    " + PlanFile.read(small).faults().get(0) + System.lineSeparator());
        assertTrue(Files.readString(dir.resolve("LostTest.java")).contains("class LostTest {"));
    }

    @Test
    void aRunThatPassesIsNotShrunk() {
        assertEquals(0, execute(new ReplayCommand(PASSES), plan, "--shrink"));
        assertPrinted("There is nothing to shrink: the run has no violation.");
    }

    @Test
    void aPlanThatIsCutShortIsRejected() throws IOException {
        Files.writeString(plan, Files.readString(plan).substring(0, 500));

        assertEquals(2, execute(new ReplayCommand(PASSES), plan));
        assertPrinted("plan.edn: line ");
        assertPrinted(": it is cut short");
    }

    @Test
    void wrongFilesAreRejectedBeforeTheRun() {
        assertEquals(2, execute(new ReplayCommand(PASSES), dir.resolve("none.edn")));
        assertPrinted("none.edn: there is no such file");
        assertEquals(2, execute(new ReplayCommand(PASSES), plan, "--plan", dir.resolve("none/plan.edn")));
        assertPrinted("plan.edn cannot be written");
        assertEquals(2, execute(new ReplayCommand(PASSES), plan, "--java", dir.resolve("my-test.java")));
        assertPrinted("name the file after its class");
        assertEquals(2, execute(new ReplayCommand(PASSES), plan, "--timeline", dir.resolve("none/run.html")));
        assertPrinted("run.html: it cannot be written");
        assertEquals(2, execute(new SimCommand(), "--seeds", "1..2", "--shrink"));
        assertPrinted("--plan, --shrink, --java and --timeline need --seed");
    }
}
