package dev.seedlog.sim.property;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.F;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.edn.HistoryReader;
import dev.seedlog.histories.edn.HistoryWriter;
import dev.seedlog.histories.register.RegisterChecker;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.PlanSize;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.RunSummary;
import dev.seedlog.sim.replay.Shrinker;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Totals.Count;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.RunOptions;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.statistics.Statistics;

/**
 * The guarantees of specs/reference/fault-model.md hold for any list of faults. Each try runs a plan, which the oracle
 * and the history checkers verify.
 */
@AddLifecycleHook(value = FixedTries.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
public class ClusterPropertiesTest extends PlanArbitraries {

    @Tag("slow")
    @Property
    void acknowledgedRecordsSurvive(@ForAll("clusters") SimTopology cluster, @ForAll("faults") List<Fault> faults,
            @ForAll("records") WorkloadPlan workload, @ForAll("settings") RunSettings settings,
            @ForAll("noise") long noiseSeed) {
        SeedResult result = run(new Plan(cluster, settings, workload, faults, noiseSeed), RunOptions.USUAL);
        cover("acknowledged records", result.totals().get(Count.ACKED_RECORDS) > 0);
    }

    @Tag("slow")
    @Property
    void committedMetadataSurvives(@ForAll("quorums") SimTopology cluster,
            @ForAll("controllerFaults") List<Fault> faults, @ForAll("administrators") WorkloadPlan workload,
            @ForAll("settings") RunSettings settings, @ForAll("noise") long noiseSeed) {
        SeedResult result = run(new Plan(cluster, settings, workload, faults, noiseSeed), RunOptions.USUAL);
        cover("failover of the controller", result.totals().get(Count.ELECTIONS) > 1);
    }

    @Tag("slow")
    @Property
    void groupsKeepOffsetsAndShareNoPartition(@ForAll("clusters") SimTopology cluster,
            @ForAll("groupFaults") List<Fault> faults, @ForAll("groups") WorkloadPlan workload,
            @ForAll("settings") RunSettings settings, @ForAll("noise") long noiseSeed) {
        SeedResult result = run(new Plan(cluster, settings, workload, faults, noiseSeed), RunOptions.USUAL);
        cover("offset commits", result.totals().get(Count.COMMITS) > 0);
    }

    @Tag("slow")
    @Property
    void transactionsAreAtomic(@ForAll("clusters") SimTopology cluster,
            @ForAll("transactionFaults") List<Fault> faults, @ForAll("transactions") WorkloadPlan workload,
            @ForAll("settings") RunSettings settings, @ForAll("noise") long noiseSeed) {
        SeedResult result = run(new Plan(cluster, settings, workload, faults, noiseSeed), RunOptions.USUAL);
        cover("committed transactions", result.totals().get(Count.TRANSACTIONS) > 0);
    }

    /** The cluster has one node, because another broker may return an outdated configuration, as in Kafka. */
    @Property
    void anExportedHistoryIsLinearizable(@ForAll("controllerFaults") List<Fault> faults,
            @ForAll("administrators") WorkloadPlan workload, @ForAll("settings") RunSettings settings,
            @ForAll("noise") long noiseSeed) throws IOException {
        List<Op> history = new ArrayList<>();
        run(new Plan(SimTopology.SOLE, settings, workload, faults, noiseSeed),
                RunOptions.USUAL.recordedBy(history::addAll));
        ByteArrayOutputStream edn = new ByteArrayOutputStream();
        try (HistoryWriter writer = new HistoryWriter(edn)) {
            history.forEach(writer::accept);
        }

        RegisterChecker checker = new RegisterChecker();
        assertEquals(history.size(), HistoryReader.read(new ByteArrayInputStream(edn.toByteArray()), checker));

        assertEquals(new RegisterChecker.Result(List.of(), List.of()), checker.finish());
        cover("reads and writes", succeeded(history, F.READ) > 10 && succeeded(history, F.WRITE) > 10);
    }

    private static long succeeded(List<Op> history, F function) {
        return history.stream().filter(op -> op.type() == OpType.OK && op.f().equals(function)).count();
    }

    /** Runs a plan, and fails with its shrunk scenario unless the verdict is ok. */
    private static SeedResult run(Plan plan, RunOptions options) {
        SeedResult result = SeedRun.run(plan, new SeedlogNodes(), options);
        if (result.verdict() != Verdict.OK) {
            throw new AssertionError(shrunkSummary(new Run(plan, result)));
        }
        return result;
    }

    private static String shrunkSummary(Run failed) {
        Run shrunk = new Shrinker(failed, SeedRun::run, (best, runs) -> true).shrink();
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        out.println(shrunk.result().verdict().word() + " with " + PlanSize.of(shrunk.plan()) + ":");
        RunSummary.print(out, shrunk);
        Path file = Path.of("target", "property-" + shrunk.result().trace().hex() + ".edn").toAbsolutePath();
        try {
            PlanFile.of(shrunk).write(file);
            out.println("  to run it again: bin/seedlog replay " + file);
        } catch (IOException e) {
            out.println("  " + file + " cannot be written (" + e + ")");
        }
        return text.toString();
    }

    /** The property fails if none of its tries had this, because it has then tested nothing. */
    private static void cover(String what, boolean happened) {
        Statistics.label(what).collect(happened).coverage(tries -> tries.check(true).count(count -> count > 0));
    }
}
