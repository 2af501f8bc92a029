package dev.seedlog.sim.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.draw.SimplerPlans;
import dev.seedlog.sim.draw.SwarmDraw;
import dev.seedlog.sim.run.SeedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan survives its file, and a file that is no plan gets one sentence. */
class PlanFileTest {

    private static final long SECOND = 1_000_000_000;
    private static final String SMALL = """
            {:version 1
             :faults ["kill node 1 at 2.5 s for 1 s during a write"]
             :noise-seed 7
             :topology {:nodes {:members [{:id 1, :roles [:broker :controller]}], :has-dynamic-voters false}
                        :replicas 1, :moving-controller 0, :racks 0}
             :settings %s
             :workload {:transactions {}}}
            """.formatted(EdnWriter.write(SwarmDraw.draw(7).settings(), 0));

    @Test
    void eachDrawnPlanIsReadAsItWasWritten() {
        for (long seed = 1; seed <= 100; seed++) {
            Plan plan = SwarmDraw.draw(seed);

            assertEquals(plan, PlanFile.parse(ScriptedRuns.fileOf(plan).text()).plan(), "seed " + seed);
        }
    }

    @Test
    void aPlanFromAFileRunsWithTheSameHash(@TempDir Path dir) throws IOException {
        Plan plan = SimplerPlans.endingAt(SwarmDraw.draw(3), 5 * SECOND);
        PlanFile.of(new Run(plan, SeedRun.run(plan))).write(dir.resolve("plan.edn"));

        PlanFile read = PlanFile.read(dir.resolve("plan.edn"));

        assertEquals(read.hash(), SeedRun.run(read.plan()).trace().hex());
    }

    @Test
    void aLinkIsWrittenThrough(@TempDir Path dir) throws IOException {
        Path link = Files.createSymbolicLink(dir.resolve("link.edn"), dir.resolve("plan.edn"));

        ScriptedRuns.fileOf(SwarmDraw.draw(3)).write(link);

        assertEquals(SwarmDraw.draw(3), PlanFile.read(dir.resolve("plan.edn")).plan());
    }

    @Test
    void aPlanCanBeWrittenByHand() {
        assertEquals("[kill node 1 at 2.5 s for 1 s during a write]", PlanFile.parse(SMALL).faults().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            :version 1    | :version 2          | it has version 2, and this build reads version 1
            :version 1    | :verison 1          | it is no plan
            {}}}          | {}                  | it is cut short
            {}}}          | {}}} {}             | more than one value
            kill node 1   | kill node 9         | the plan lacks the target of the fault 'kill node 9 at
            kill node 1   | kill the leader of x-0 | the plan lacks the target of the fault
            kill node 1   | kill client nobody  | the fault kill cannot hit client nobody
            kill node 1   | kil node 1          | there is no fault 'kil'
            kill node 1   | kill the moon       | 'the moon' is no target
            at 2.5 s      | at soon             | this fault has the form 'kill node 2 at 12.4 s for 3 s'
            a write       | a nap               | 'during a nap' is no timing
            :replicas 1   | :replicas 3         | 1 brokers cannot have 3 replicas
            :replicas 1   | :replica 1          | at :topology: the key :replica is none of :nodes :replicas
            :replicas 1,  | ``                  | at :topology :replicas: this key is missing
            :racks 0      | :racks "none"       | at :topology :racks: expected a whole number, not "none"
            :racks 0      | :racks 4294967296   | at :topology :racks: 4294967296 is too large
            :broker       | :brokr              | at :topology :nodes :members 0 :roles 0: :brokr is none of
            :broker :controller | ``            | node 1 has no role
            :controller]  | ]                   | no node is a controller
            """)
    void aMistakeIsNamedWithItsPlace(String right, String wrong, String expected) {
        String message =
                assertThrows(BadPlanException.class, () -> PlanFile.parse(SMALL.replace(right, wrong))).getMessage();

        assertTrue(message.contains(expected), message);
    }

    @Test
    void theJavaScenarioOfAPlanCompiles(@TempDir Path dir) throws IOException {
        Path source = dir.resolve("FoundTest.java");
        Files.writeString(source, JavaScenario.of(ScriptedRuns.run(SwarmDraw.draw(7), "lost-write"), "FoundTest"));

        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
    }
}
