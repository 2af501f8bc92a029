package dev.seedlog.sim.replay;

/**
 * Generates the source of a JUnit test from a plan. The test fails for as long as running the plan causes a violation.
 */
public final class JavaScenario {

    private static final String TEMPLATE = """
            import static org.junit.jupiter.api.Assertions.assertEquals;

            import dev.seedlog.sim.plan.Plan;
            import dev.seedlog.sim.replay.PlanFile;
            import dev.seedlog.sim.run.SeedRun;
            import java.util.List;
            import org.junit.jupiter.api.Test;

            /** %s. */
            class %s {

                private static final Plan PLAN = PlanFile.parse(\"""
            %s            \""").plan();

                @Test
                void hasNoViolation() {
                    assertEquals(List.of(), SeedRun.run(PLAN).violations());
                }
            }
            """;
    private static final int INDENT = 12;

    private JavaScenario() {
    }

    /** The source of a test class in the unnamed package. */
    public static String of(Run run, String className) {
        String found = run.firstViolation().map(kind -> "This plan showed " + kind).orElse("This plan passed");
        String plan = PlanFile.of(run).text().replace("\\", "\\\\").replace("\"\"\"", "\\\"\"\"");
        return TEMPLATE.formatted(found + ": " + PlanSize.of(run.plan()), className, plan.indent(INDENT));
    }
}
