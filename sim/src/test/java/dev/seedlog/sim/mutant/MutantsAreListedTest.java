package dev.seedlog.sim.mutant;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.group.GroupAnomaly;
import dev.seedlog.histories.lists.ListAnomaly;
import dev.seedlog.histories.partitionlog.Anomaly;
import dev.seedlog.histories.register.RegisterChecker;
import dev.seedlog.histories.share.ShareAnomaly;
import dev.seedlog.histories.transaction.TransactionAnomaly;
import dev.seedlog.sim.oracle.ClusterOracle;
import dev.seedlog.sim.plan.FaultKind;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * specs/testing/mutants.md lists the planted bugs, the number of seeds for each, and the purpose of each fault and
 * check.
 */
class MutantsAreListedTest {

    private static final Pattern MUTANT = Pattern.compile("^\\| `([A-Z_]+)` \\| .* \\| (\\d+) \\| .* \\|$");
    private static final Pattern TELLTALE = Pattern.compile("^\\| `([a-z-]+)` \\| `([A-Z_]+)` \\| [A-Z].* \\|$");
    private static final Pattern CHECK =
            Pattern.compile("^\\| `([\\w-]+)` \\| `([A-Z_]+)` \\| `([a-z-]+)` \\| [A-Z].* \\|$");
    private static final Pattern COMPANY = Pattern.compile(
            "^\\| `([\\w-]+)` \\| `([A-Z_]+)` \\| `([a-z-]+)` \\| `[\\w-]+`.* \\| [A-Z].* \\|$");
    private static final Pattern WITHOUT = Pattern.compile("^\\| `((?:[a-z]|G[\\d-])[\\w-]*)` \\| ([A-Z]).* \\|$");
    private static final Pattern REPORTED =
            Pattern.compile(
                    "(?:broken|aborted|new Violation)\\(\\s*(?:[^\",;?]+ \\? )?\"([a-z-]+)\"(?: : \"([a-z-]+)\")?");
    private static final Pattern COUNTEREXAMPLE =
            Pattern.compile("^\\| `([A-Z_]+)` \\| .*\\(\\.\\./tla/plans/(\\w+)\\.edn\\) \\|$");
    private static final Pattern STORY = Pattern.compile("^\\| `([A-Z_]+)` \\| .* \\| `([a-z]+[A-Z][a-zA-Z]+)` \\|$");

    private static List<String> found(Pattern row) throws IOException {
        List<String> found = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("../specs/testing/mutants.md"))) {
            Matcher matcher = row.matcher(line);
            if (matcher.matches()) {
                found.add(matcher.group(1) + " " + matcher.group(2)
                        + (matcher.groupCount() == 3 ? " " + matcher.group(3) : ""));
            }
        }
        return found;
    }

    @Test
    void eachMutantIsListedWithItsLimit() throws IOException {
        List<String> planted = new ArrayList<>();
        for (Mutant mutant : Mutant.values()) {
            planted.add(mutant + " " + mutant.maxSeeds());
        }
        assertEquals(planted, found(MUTANT));
    }

    @Test
    void eachBugOfClustersIsListedWithItsScenario() throws IOException {
        List<String> planted = new ArrayList<>();
        for (ClusterBug bug : ClusterBug.values()) {
            planted.add(bug + " " + bug.scenario());
        }
        for (TransactionBug bug : TransactionBug.values()) {
            planted.add(bug + " " + bug.scenario());
        }
        for (ScenarioBug bug : ScenarioBug.values()) {
            planted.add(bug + " " + bug.scenario());
        }
        for (SweepBug bug : SweepBug.values()) {
            planted.add(bug + " " + SweepBug.STORY);
        }
        assertEquals(planted, found(STORY));
    }

    @Test
    void eachModelBugIsListedWithItsPlan() throws IOException {
        assertEquals(Stream.of(ModelBug.values()).map(bug -> bug + " " + bug.rule()).toList(), found(COUNTEREXAMPLE));
    }

    @Test
    void eachKindOfFaultHasABug() {
        assertEquals(Set.of(FaultKind.values()), Stream.of(FaultBug.values()).map(FaultBug::kind).collect(toSet()));
    }

    @Test
    void eachTrialHasItsOwnName() {
        List<String> names = Trials.all().stream().map(Trial::name).toList();
        assertEquals(names.stream().distinct().toList(), names);
    }

    @Test
    void eachKindOfFaultIsListedWithItsBug() throws IOException {
        List<String> planted = new ArrayList<>();
        for (FaultBug telltale : FaultBug.values()) {
            planted.add(telltale.kind().id() + " " + telltale.bug());
        }
        assertEquals(planted, found(TELLTALE));
    }

    @Test
    void eachCheckIsListedWithItsBug() throws IOException {
        List<String> planted = new ArrayList<>();
        for (CheckBug bug : CheckBug.values()) {
            planted.add(bug.check() + " " + bug + " " + bug.faults());
        }
        assertEquals(planted, found(CHECK));
    }

    @Test
    void eachCheckInCompanyIsListedWithItsBug() throws IOException {
        List<String> planted = new ArrayList<>();
        for (SharedCheckBug bug : SharedCheckBug.values()) {
            planted.add(bug.check() + " " + bug + " " + bug.faults());
        }
        assertEquals(planted, found(COMPANY));
    }

    @Test
    void eachCheckThatARunCanReportIsListed() throws IOException, IllegalAccessException {
        SortedSet<String> listed = new TreeSet<>();
        for (Pattern table : List.of(CHECK, COMPANY, WITHOUT)) {
            found(table).forEach(row -> listed.add(row.substring(0, row.indexOf(' '))));
        }
        SortedSet<String> reported = new TreeSet<>(List.of(RegisterChecker.NONLINEARIZABLE, ClusterOracle.NO_PROGRESS));
        for (Class<?> names : List.of(Anomaly.class, GroupAnomaly.class, TransactionAnomaly.class,
                ListAnomaly.class, ShareAnomaly.class)) {
            for (Field name : names.getFields()) {
                reported.add((String) name.get(null));
            }
        }
        try (Stream<Path> sources = Files.walk(Path.of("src", "main", "java"))) {
            for (Path source : sources.filter(path -> path.toString().endsWith(".java")).toList()) {
                Matcher matcher = REPORTED.matcher(Files.readString(source));
                while (matcher.find()) {
                    reported.add(matcher.group(1));
                    reported.add(matcher.group(2) == null ? matcher.group(1) : matcher.group(2));
                }
            }
        }
        assertEquals(reported, listed);
    }
}
