package dev.seedlog.sim.cli;

import static dev.seedlog.sim.replay.ScriptedRuns.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.BuildVersion;
import dev.seedlog.cli.CapturedText;
import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.run.RunOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The output, the files and the exit status of {@code seedlog replay}, and of the options that write plans. */
class ReplayCommandTest {

    private static final BiFunction<Plan, RunOptions, SeedResult> PASSES = (plan, options) -> result(plan);
    private static final BiFunction<Plan, RunOptions, SeedResult> LOSES_WITH_A_FAULT =
            (plan, options) -> plan.faults().isEmpty() ? result(plan) : result(plan, "lost-write");

    private final StringWriter printed = new CapturedText();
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
        assertEquals(0,
                execute(new SimCommand(seed -> result(PlanGenerator.generate(seed))), "--seed", 7, "--plan", plan));
    }

    @Test
    void thePlanOfASeedRepeatsItsRun() {
        assertEquals(0, execute(new ReplayCommand(PASSES), plan));
        assertPrinted("The run is the same as the saved one.");
    }

    @Test
    void aFailingPlanShrinksToAScenarioAFileAndATest() throws IOException {
        Path small = dir.resolve("small.edn");

        assertEquals(1, execute(new ReplayCommand(LOSES_WITH_A_FAULT), plan, "--shrink", "--plan", small, "--java",
                dir.resolve("LostTest.java")));

        assertPrinted(" runs to 1 fault, 0 clients, 1 node, ");
        assertPrinted("    " + PlanFile.read(small).faults().get(0) + "\n");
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
        assertPrinted(": the plan is truncated");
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
        assertPrinted("run.html: the file is not writable");
        assertEquals(2, execute(new SimCommand(), "--seeds", "1..2", "--shrink"));
        assertPrinted("--plan, --shrink, --java and --timeline need --seed");
    }

    @Test
    void aSkippedFaultIsNamedAndTheRunIsRecorded() throws IOException {
        Files.writeString(plan, "{:faults [\"lost-disk node 1 at 2s for 1s\"] :topology {:nodes {:members [{}]}}}");

        assertEquals(0, execute(new ReplayCommand(), plan));
        assertPrinted("1 of 1 fault missed:\n  lost-disk node 1 at 2 s for 1 s (skipped: the fault budget");

        printed.getBuffer().setLength(0);
        assertEquals(0, execute(new ReplayCommand(), plan, "--json", "--history", dir.resolve("history"), "--trace",
                dir.resolve("trace")));
        assertEquals(1, printed.toString().lines().count());
        assertPrinted("\"missedFaults\":[{\"fault\":\"lost-disk node 1");
        assertTrue(Files.readString(dir.resolve("history")).contains(":send"));
        assertTrue(Files.readAllLines(dir.resolve("trace")).size() > 2);
    }

    @Test
    void aSearchShrinksOneSeedOfEachCauseAndOverwritesNoFile() throws IOException {
        Path earlier = Files.writeString(dir.resolve("seed-1.shrunk.edn"), "mine");
        SimCommand search =
                new SimCommand(seed -> result(PlanGenerator.generate(seed), seed == 2 ? "hot-loop" : "lost-write"),
                        any -> result(any, "hot-loop", "lost-write"));

        assertEquals(1, execute(search, "--seeds", "1..3", "--for", "1h", "--save-in", dir));

        assertPrinted("lost-write: seeds 1, 3\n  next: seedlog replay " + dir.resolve("seed-1.shrunk-2.edn"));
        assertEquals("mine", Files.readString(earlier));
        assertEquals(List.of(), PlanFile.read(dir.resolve("seed-1.shrunk-2.edn")).faults());
        assertEquals("hot-loop", PlanFile.read(dir.resolve("seed-2.shrunk.edn")).violation());
        assertFalse(Files.exists(dir.resolve("seed-3.shrunk.edn")));
    }

    @Test
    void aSearchResumesAfterItsLastCompleteResultAndSavesEveryFailure() throws IOException {
        Files.writeString(Files.createDirectory(dir.resolve("older")).resolve("seeds.tsv"),
                "7\tok\n8\thot-loop\t1800000\n");
        Path results = writeSearchResults("40\tok\n41\tlost-wr");

        assertEquals(1, searchUntilFirstFailure());
        assertEquals(1, searchUntilFirstFailure());

        assertEquals("40\tok\n41\tlost-write\n42\tlost-write\n", Files.readString(results).replaceAll("\t\\d+", ""));
        assertEquals("lost-write", PlanFile.read(results.resolveSibling("seed-41.edn")).violation());
        assertEquals("lost-write", PlanFile.read(results.resolveSibling("seed-42.edn")).violation());
        assertPrinted("commit older: 2 seeds in total, 1 failed, in 0.50 CPU hours (2.0 failures per CPU hour)\n"
                + "  hot-loop: 8\n");
        assertPrinted(": 3 seeds in total, 2 failed, in ");
        assertPrinted("\n  lost-write: 41, 42\n");
    }

    @Test
    void aSearchRejectsCorruptResultsAndOptionsThatWouldDistortItsTotals() throws IOException {
        Path results = writeSearchResults("40\tok\nnonsense\n");

        assertEquals(2, searchUntilFirstFailure());
        assertPrinted(results + ", line 2: expected a seed and a result");
        assertEquals(2, execute(new SimCommand(), "--for", "1s", "--search", dir, "--without", "kill"));
        assertPrinted("--search cannot be combined with --without");
    }

    private Path writeSearchResults(String text) throws IOException {
        try (var search = SeedSearch.open(dir, BuildVersion.commit())) {
            return Files.writeString(search.directory().resolve("seeds.tsv"), text);
        }
    }

    private int searchUntilFirstFailure() {
        var command = new SimCommand(seed -> result(PlanGenerator.generate(seed), "lost-write"),
                any -> result(any, "lost-write"));
        return execute(command, "--for", "1h", "--search", dir, "--stop-at-first");
    }
}
