package dev.seedlog.app.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.OptionalClient;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.SimplerPlans;
import dev.seedlog.sim.replay.OpenSeeds;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.Replay;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.RunSummary;
import dev.seedlog.sim.replay.Shrinker;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.RunOptions;
import dev.seedlog.sim.run.SeedRange;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.sim.workload.plan.QueuePlan;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs Seedlog's seeds with Kafka's own clients. {@code ci/sim/real-client-seeds.sh} describes the system properties.
 */
class RealClientSeedsTest {

    private static final String VERSION = ClientBuilder.version();
    /** The known failures of the client's major version. */
    private static final Path CLIENT_BUGS = Path.of("../../specs/regressions/kafka-clients",
            VERSION.replaceAll("\\..*", ".x"));
    private static final String SEEDS = "seedlog.seeds";
    private static final String PLAN = "seedlog.plan";
    private static final int TWICE_EVERY = 10;
    /** So many seeds have every kind of client. */
    private static final int MIN_SEEDS_WITH_ALL_WORK = 20;
    private static final int NOISE_SEEDS = 3;
    /** A member may commit only every 5 s, and a fault may fail one of its commits. */
    private static final long SHORT_RUN_NANOS = Nanos.ofSeconds(16);

    private final RealWork work = new RealWork();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void aSeedWithEveryKindOfClientPassesAndRepeats(boolean isClassic) throws IOException {
        assumeTrue(isClassic || ClientBuilder.hasConsumerProtocol());
        Plan plan = Stream.iterate(1L, seed -> seed + 1).map(seed -> PlanGenerator.generate(seed, Focus.EVERYTHING))
                .filter(generated -> generated.workload().has(WorkerPlan.class) != isClassic)
                .filter(generated -> generated.topology().isSole() && OptionalClient.of(generated).isEmpty())
                .filter(generated -> generated.faults().stream().noneMatch(RealClientSeedsTest::fencesTheBroker))
                .map(RealClientSeedsTest::shortened)
                .filter(generated -> generated.workload().clients().size() == RealClient.KINDS.size()
                        + (isClassic ? -1 : 1))
                .filter(generated -> hasOneProtocol(generated, isClassic)).findFirst()
                .orElseThrow();

        assertTrue(passes(run(plan, true)), "the output has the report");
        assertEquals(List.of(), work.missing(!isClassic));
    }

    @Test
    @Tag("slow")
    @EnabledIfSystemProperty(named = SEEDS, matches = ".*")
    void chosenSeedsPass() throws IOException {
        long[] seeds = Stream.of(System.getProperty(SEEDS).split(",")).map(range -> range.split("\\.\\."))
                .flatMapToLong(ends -> LongStream.rangeClosed(Long.parseLong(ends[0]),
                        Long.parseLong(ends[ends.length - 1])))
                .toArray();
        assertTrue(seeds.length > 0, "the range of seeds is empty");
        OpenSeeds clientBugs = OpenSeeds.read(CLIENT_BUGS);
        List<Long> failed = new ArrayList<>();
        for (long seed : seeds) {
            Run run = run(generate(seed), seed % TWICE_EVERY == 0);
            if (clientBugs.evaluate(run.result()).verdict() == Verdict.SKIPPED) {
                System.out.println(clientBugs.reason(seed));
            } else if (!passes(run)) {
                failed.add(seed);
            }
        }
        System.out.println("successful operations of kafka-clients " + VERSION + ": " + work);

        assertEquals(List.of(), failed, "failed seeds");
        List<String> missing = work.missing(ClientBuilder.hasConsumerProtocol());
        assertTrue(seeds.length < MIN_SEEDS_WITH_ALL_WORK || missing.isEmpty(), "never: " + missing);
    }

    @Test
    @Tag("slow")
    @EnabledIfSystemProperty(named = PLAN, matches = ".*")
    void chosenPlanPasses() throws IOException {
        Replay replay = Replay.of(PlanFile.read(Path.of(System.getProperty(PLAN))), RealClients::run, NOISE_SEEDS);
        System.out.println(replay.conclusion());

        assertTrue(passes(replay.run()), "the output has the report");
    }

    private static Plan generate(long seed) {
        Plan plan = PlanGenerator.generate(seed, Focus.EVERYTHING);
        return ClientBuilder.hasConsumerProtocol() ? plan : withClassicPipelines(plan);
    }

    /**
     * While a sole broker is fenced, it responds to fetches for partitions without a leader. Kafka's consumer repeats
     * them without a backoff (seed 23 in {@code specs/regressions/kafka-clients}).
     */
    private static boolean fencesTheBroker(Fault fault) {
        return fault instanceof Fault.RarePath path && path.id().equals("broker.heartbeat.late");
    }

    private static boolean hasOneProtocol(Plan plan, boolean isClassic) {
        return plan.workload().clients().stream().flatMap(client -> RealClients.protocolsOf(client).stream())
                .allMatch(protocol -> protocol.isClassic() == isClassic);
    }

    /** An old library only runs classic members, and too few seeds have such a pipeline. */
    private static Plan withClassicPipelines(Plan plan) {
        return plan.withWorkload(plan.workload().withEach(client -> client instanceof TransactionPlan.Pipeline pipeline
                && !pipeline.settings().group().protocol().isClassic()
                        ? pipeline.with(GroupProtocol.COOPERATIVE_STICKY) : client));
    }

    /** The first seconds of a plan, with one real client of each kind, and the administrator of a queue. */
    private static Plan shortened(Plan plan) {
        Set<ClientKind> seen = EnumSet.noneOf(ClientKind.class);
        List<String> others = plan.workload()
                .retainClients(each -> !RealClients.isReal(plan, each) && !(each instanceof QueuePlan)
                        || !seen.add(ClientKind.of(each)))
                .clientIds();
        return SimplerPlans.endingAt(SimplerPlans.withoutClients(plan, others), SHORT_RUN_NANOS);
    }

    private Run run(Plan plan, boolean isRepeated) {
        SeedResult result = RealClients.run(plan, RunOptions.USUAL.recordedBy(history -> work.add(plan, history)));
        return new Run(plan, isRepeated ? SeedRange.compared(result, RealClients.run(plan)) : result);
    }

    /** Prints the outcome. A failed run is also shrunk if asked, saved and explained. */
    private static boolean passes(Run run) throws IOException {
        PrintWriter out = new PrintWriter(System.out, true);
        out.println("seed " + run.result().seed() + " " + Report.outcome(run.result()));
        if (run.result().verdict() == Verdict.OK) {
            return true;
        }
        int maxRuns = Integer.getInteger("seedlog.shrink", 0);
        Run shrunk = new Shrinker(run, RealClients::run, (best, runs) -> runs < maxRuns).shrink();
        if (shrunk == run) {
            out.println("  settings: " + run.plan().summary());
            out.print(Report.of(run.result()));
        } else {
            RunSummary.print(out, shrunk);
        }
        Path file = Path.of("target", "seed-" + run.result().seed() + "-" + VERSION + ".edn").toAbsolutePath();
        PlanFile.of(shrunk).write(file);
        out.println("  real clients: " + shrunk.plan().workload()
                .retainClients(client -> RealClients.isReal(shrunk.plan(), client)).clientIds());
        out.println("  repeat: ci/sim/real-client-seeds.sh " + VERSION + " " + file);
        out.println("  shrink: add -Dseedlog.shrink=200; a client's log: add -Dseedlog.client=NAME");
        return false;
    }
}
