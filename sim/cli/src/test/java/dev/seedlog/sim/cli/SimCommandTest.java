package dev.seedlog.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.CapturedText;
import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.RarePaths;
import dev.seedlog.sim.plan.Window;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The output and the exit status of {@code seedlog sim}. */
class SimCommandTest {

    private final StringWriter out = new CapturedText();
    private final StringWriter err = new CapturedText();
    private int runs;

    private int execute(LongFunction<SeedResult> runner, String... arguments) {
        CommandLine line = new CommandLine(new SimCommand(runner));
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        return SeedlogCommand.execute(line, arguments);
    }

    private SeedResult result(long seed, Verdict verdict) {
        Totals totals = new Totals();
        for (Totals.Count count : Totals.Count.values()) {
            totals.add(count, 1);
        }
        for (FaultKind kind : FaultKind.values()) {
            totals.hit(kind, kind == FaultKind.POWER_CUT && seed >= 1000 && seed < 2000 ? 0 : 1);
        }
        List.of(Window.values()).forEach(totals::hit);
        Totals.SITUATIONS.forEach(situation -> totals.situations().add(situation,
                seed >= 500 && seed < 600 && situation == HistorySituation.RECORD_LIMIT_REACHED ? 0 : 1));
        RarePaths.ofThisBuild().never(totals.paths(), totals.probes())
                .forEach(id -> totals.addProbes(Map.of(id, seed >= 2000
                        && id.equals("log.producer.duplicate") ? 0L : 1L)).addPaths(Map.of(id, 1L)));
        List<Violation> violations = verdict == Verdict.OK ? List.of()
                : List.of(new Violation("lost-write", "offset 3 is lost", 2_500_000_000L, List.of("send 1:3")));
        return new SeedResult(seed, verdict, 61_500_000_000L, 1234, new SeedResult.TraceMark("00000000000000ab",
                new long[] {1, 2}), totals, violations);
    }

    private void assertUsage(String complaint, String... arguments) {
        assertEquals(2, execute(seed -> result(seed, Verdict.OK), arguments));
        assertTrue(err.toString().contains(complaint), err.toString());
        assertEquals(1, err.toString().lines().count(), err.toString());
        err.getBuffer().setLength(0);
    }

    @Test
    void badArgumentsAreOneClearLineAndStatus2() {
        assertUsage("'x' is not a number", "--seed", "x");
        assertUsage("'1-9' is not A..B", "--seeds", "1-9");
        assertUsage("9 is larger than 1", "--seeds", "9..1");
        assertUsage("'' is not a number", "--seeds", "..4");
        assertUsage("either --seed N, --seeds A..B");
        assertUsage("either --seed N, --seeds A..B", "--seed", "1", "--seeds", "1..2");
        assertUsage("is not a positive number", "--seed", "1", "--jobs", "0");
        assertUsage("--trace needs --seed", "--seeds", "1..2", "--trace", "/tmp/nothing");
    }

    @Test
    void aProbeThatMarksAViolationIsNoMissingPath() {
        List<String> missing = RarePaths.ofThisBuild().never(Map.of(), Map.of());
        assertTrue(missing.contains("log.producer.duplicate") && !missing.contains("replica.gap"), missing.toString());
    }

    @Test
    void aSeedIsOneRowWithLabels() {
        assertEquals(0, execute(seed -> result(seed, Verdict.OK), "--seed", "7"));
        assertEquals("""
                run     verdict   virtual time    events  hash of the events
                seed 7  ok             61.500s      1234  00000000000000ab
                """, out.toString());
        assertEquals("", err.toString());
    }

    @Test
    void aViolationPrintsTheCommandToRepeatIt() {
        assertEquals(1, execute(seed -> result(seed, Verdict.VIOLATED), "--seed", "7"));
        assertTrue(err.toString().contains("lost-write at 2.500s: offset 3 is lost"), err.toString());
        assertTrue(err.toString().contains("send 1:3"), err.toString());
        assertTrue(err.toString().contains("seedlog sim --seed 7"), err.toString());
    }

    @Test
    void jsonIsAnObjectALineAndNothingElse() {
        assertEquals(1, execute(seed -> result(seed, seed == 2 ? Verdict.VIOLATED : Verdict.OK), "--seeds", "1..3",
                "--json"));
        List<String> lines = out.toString().lines().toList();
        assertEquals(3, lines.size(), out.toString());
        assertEquals("{\"seed\":2,\"verdict\":\"violated\",\"nanos\":61500000000,\"events\":1234,"
                + "\"hash\":\"00000000000000ab\",\"settings\":\"" + PlanGenerator.generate(2).summary()
                + "\",\"missedFaults\":[],\"violations\":[{\"kind\":\"lost-write\",\"subjects\":{},"
                + "\"what\":\"offset 3 is lost\",\"nanos\":2500000000,\"operations\":[\"send 1:3\"]}],"
                + "\"timelines\":[]}", lines.get(1));
        assertEquals("", err.toString());
    }

    @Test
    void aRangeCanEndAtItsFirstBadSeed() {
        assertEquals(1, execute(seed -> result(seed, seed >= 3 ? Verdict.VIOLATED : Verdict.OK), "--seeds", "1..50",
                "--stop-at-first"));
        assertEquals(3, out.toString().lines().filter(line -> line.startsWith("seed ")).count(), out.toString());
    }

    @Test
    void aRangeIsPrintedInOrderWithTheWorstStatus() {
        int status = execute(seed -> result(seed, seed == 3 ? Verdict.STUCK : seed == 4 ? Verdict.VIOLATED
                : Verdict.OK), "--seeds", "1..5", "--jobs", "2");
        assertEquals(3, status);
        List<String> seeds = out.toString().lines().filter(line -> line.startsWith("seed ")).toList();
        assertEquals(5, seeds.size());
        for (int i = 0; i < 5; i++) {
            assertTrue(seeds.get(i).startsWith("seed " + (i + 1) + " "), seeds.get(i));
        }
        assertTrue(out.toString().contains("FAILED: 5 seeds (1..5), 2 failed"), out.toString());
        assertTrue(out.toString().endsWith("lost-write: seeds 3, 4\n  next: seedlog sim --seed 3 --shrink\n"),
                out.toString());
        assertEquals(10, out.toString().lines().count(), out.toString());
    }

    @Test
    void exceptionsOfDifferentLinesAreDifferentCauses() {
        execute(seed -> result(seed, Verdict.OK).evaluated(Verdict.VIOLATED, List.of(new Violation("node-failed", "", 0,
                List.of("at dev.seedlog.base.Invariant.check(Invariant.java:9)",
                        "at dev.seedlog.log.Log.roll(Log.java:" + seed % 2 + ")")))),
                "--seeds", "1..3");
        assertTrue(out.toString().contains("node-failed at Log.java:1: seeds 1, 3\n"), out.toString());
    }

    @Test
    void aRangeWithoutAFaultKindFailsOnlyIfCoverageIsRequired() {
        assertEquals(0, execute(seed -> result(seed, Verdict.OK), "--seeds", "1..100", "--require-coverage"));
        assertEquals(0, execute(seed -> result(seed, Verdict.OK), "--seeds", "1000..1099"));
        assertEquals(1, execute(seed -> result(seed, Verdict.OK), "--seeds", "1000..1099", "--require-coverage"));
        assertTrue(err.toString().contains("not covered by any of these seeds: power-cut"), err.toString());
    }

    @Test
    void coverageIncludesTheSituationsThatChecksGuard() {
        String situation = "\"a share fetch reached its record limit\" (share-too-many-records)";
        assertEquals(0,
                execute(seed -> result(seed, Verdict.OK), "--seeds", "498..501", "--counters", "--require-coverage"));
        assertTrue(out.toString().contains("situation " + situation + ": 2\n"), out.toString());
        assertEquals(1, execute(seed -> result(seed, Verdict.OK), "--seeds", "500..501", "--require-coverage"));
        assertEquals("not covered by any of these seeds: " + situation + "\n", err.toString());
    }

    @Test
    void coverageIncludesTheExpectedRarePaths() {
        assertEquals(1,
                execute(seed -> result(seed, Verdict.OK), "--seeds", "2000..2099", "--counters", "--require-coverage"));
        assertTrue(err.toString().contains("log.producer.duplicate"), err.toString());
        assertTrue(out.toString().contains("rare paths that never ran: log.producer.duplicate"), out.toString());
    }

    @Test
    void anOpenSeedIsSkippedAndNamed(@TempDir Path open) throws IOException {
        Path plan = save(open.resolve("seed-2.shrunk.edn"), "hot-loop");
        assertEquals(0, execute(seed -> seed == 2 ? violating(seed, "hot-loop") : result(seed, Verdict.OK), "--seeds",
                "1..3", "--skip-open", open.toString()));
        assertTrue(out.toString().contains("seed 2  skipped"), out.toString());
        assertEquals("seed 2 is skipped: its hot-loop is a known failure, saved in " + plan + "\n", err.toString());
    }

    @Test
    void anOpenPlanExcusesNoOtherSeedAndNoOtherViolation(@TempDir Path open) throws IOException {
        save(open.resolve("seed-2.edn"), "hot-loop");
        assertEquals(1, execute(seed -> violating(seed, "hot-loop"), "--seed", "3", "--skip-open", open.toString()));
        assertEquals(1, execute(seed -> violating(seed, "hot-loop", "lost-write"), "--seed", "2", "--skip-open",
                open.toString()));
    }

    @Test
    void aViolationOfSafetyIsNeverSkipped(@TempDir Path open) throws IOException {
        save(open.resolve("seed-2.edn"), "lost-write");
        assertUsage("seed-2.edn: lost-write is a safety violation", "--seed", "2", "--skip-open", open.toString());
    }

    private SeedResult violating(long seed, String... kinds) {
        return result(seed, Verdict.OK).evaluated(Verdict.VIOLATED,
                Stream.of(kinds).map(kind -> new Violation(kind, "as planned", 0, List.of())).toList());
    }

    private Path save(Path file, String violation) throws IOException {
        PlanFile.of(new Run(PlanGenerator.generate(2), violating(2, violation))).write(file);
        return file;
    }

    @Test
    void reportsTheFirstDifferenceOfASecondRunWithStatus4() {
        int status = execute(seed -> {
            runs++;
            SeedResult first = result(seed, Verdict.OK);
            return runs == 1 ? first : new SeedResult(seed, Verdict.OK, 1, 1,
                    new SeedResult.TraceMark("ffffffffffffffff", new long[] {1, 3}), first.totals(), List.of());
        }, "--seed", "50", "--verify-determinism");
        assertEquals(4, status);
        assertEquals(2, runs);
        assertTrue(err.toString().contains("in entries 1000 to 2000"), err.toString());
    }

    @Test
    void allSeedsAreComparedWithTheirSecondRuns() {
        assertEquals(0, execute(seed -> result(seed, Verdict.OK), "--seeds", "3..6", "--twice"));
        int status = execute(seed -> {
            runs++;
            return runs != 7 ? result(seed, Verdict.OK) : new SeedResult(seed, Verdict.OK, 1, 1,
                    new SeedResult.TraceMark("ffffffffffffffff", new long[] {1, 2}), new Totals(), List.of());
        }, "--seeds", "3..6", "--twice");
        assertEquals(4, status);
        assertEquals(8, runs);
        assertTrue(err.toString().contains("seed 5 nondeterministic"), err.toString());
    }

    @Test
    void theCommandIsAmongTheOthers() {
        assertTrue(SimMain.commandLine().getSubcommands().containsKey("sim"));
        assertTrue(SimMain.commandLine().getSubcommands().containsKey("start"));
    }

    @Test
    void badTimesAndFaultsAreOneClearLineToo() {
        for (String time : List.of("5", "m", "", "-3s", "0s", "5d", "99999999999999999h", "1.5m")) {
            assertUsage("is not a duration such as 30s, 5m or 2h", "--for", time);
        }
        assertUsage("there is no fault 'earthquake'", "--seed", "1", "--without", "kill,earthquake");
        assertUsage("'99999999999999999999' is not a number", "--seed", "99999999999999999999");
        assertUsage("--trace needs --seed", "--for", "5s", "--trace", "/tmp/nothing");
        assertUsage("failed to read", "--seed", "1", "--compare-trace", "/does/not/exist");
        assertUsage("failed to write", "--seed", "1", "--history", "/does/not/exist");
    }

    @Test
    void startsNoSeedAfterTheTimeLimit() {
        assertEquals(0, execute(seed -> {
            long until = System.nanoTime() + 1_000_000_000L;
            while (System.nanoTime() < until) {
                Thread.onSpinWait();
            }
            return result(seed, Verdict.OK);
        }, "--for", "1s", "--seed", "41"));
        assertTrue(out.toString().matches("\nOK: [1-5] seeds \\(41\\.\\..*\n"), out.toString());
    }

    @Test
    void excludedFaultsAreNotMissedAndStayInTheCommandToRepeat() {
        assertEquals(0, execute(seed -> result(seed, Verdict.OK), "--seeds", "1000..1099", "--without", "power-cut",
                "--require-coverage"));
        assertEquals(1, execute(seed -> result(seed, Verdict.VIOLATED), "--seed", "7", "--without", "kill,pause"));
        assertTrue(err.toString().contains("seedlog sim --seed 7 --without kill,pause"), err.toString());
    }

    @Test
    void aFocusAppliesToEverySeedAndToTheSuggestedCommand() {
        assertEquals(1, execute(seed -> result(seed, Verdict.VIOLATED), "--seeds", "7..9", "--focus", "share-groups",
                "--counters"));

        assertTrue(out.toString().contains("seeds with focus share-groups: 3 ("), out.toString());
        assertTrue(out.toString().contains("sim --seed 7 --focus share-groups"), out.toString());
    }

    @Test
    void aTraceIsComparedWithTheSameRunOnly(@TempDir Path folder) throws IOException {
        Path trace = folder.resolve("trace");
        assertEquals(0, execute(null, "--seed", "3", "--trace", trace.toString()));
        assertEquals(0, execute(null, "--seed", "3", "--compare-trace", trace.toString()));
        assertUsage("is the trace of another run", "--seed", "4", "--compare-trace", trace.toString());
        assertUsage("is the trace of another run", "--seed", "3", "--without", "kill", "--compare-trace",
                trace.toString());
        List<String> lines = Files.readAllLines(trace);
        Path file = folder.resolve("changed");
        Files.write(file, changed(lines, 0, lines.get(0).replace("seedlog-trace 2", "seedlog-trace 3")));
        assertUsage("is a trace of version 3; this build compares version 2", "--seed", "3", "--compare-trace",
                file.toString());
        Files.write(file, changed(lines, 0, "something else"));
        assertUsage("is not a trace file", "--seed", "3", "--compare-trace", file.toString());
        Files.write(file, changed(lines, 500, lines.get(500) + "0"));
        assertEquals(4, execute(null, "--seed", "3", "--compare-trace", file.toString()));
        assertTrue(err.toString().contains("entry 500 differs"), err.toString());
        Files.write(file, lines.subList(0, 700));
        assertEquals(4, execute(null, "--seed", "3", "--compare-trace", file.toString()));
        assertTrue(err.toString().contains("entry 700 differs") || err.toString().contains("truncated"),
                err.toString());
    }

    @Test
    @Tag("slow")
    void aSecondRunIsNotTraced(@TempDir Path folder) {
        String trace = folder.resolve("trace").toString();
        assertEquals(0, execute(null, "--seed", "3", "--trace", trace, "--twice"), err.toString());
        assertEquals(0, execute(null, "--seed", "3", "--compare-trace", trace), err.toString());
        assertEquals(0, execute(null, "--seed", "3", "--compare-trace", trace, "--twice"), err.toString());
    }

    private static List<String> changed(List<String> lines, int at, String line) {
        List<String> copy = new ArrayList<>(lines);
        copy.set(at, line);
        return copy;
    }
}
