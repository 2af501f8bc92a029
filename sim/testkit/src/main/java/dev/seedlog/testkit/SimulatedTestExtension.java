package dev.seedlog.testkit;

import dev.seedlog.histories.Invocation;
import dev.seedlog.sim.driver.ClusterSpec;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Implements {@link SimulatedTest} by turning each run that an {@link Exploration} chooses into a JUnit test
 * invocation. JUnit requests the next invocation only after the previous invocation has finished, so each run can
 * depend on earlier results.
 */
final class SimulatedTestExtension implements TestTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), SimulatedTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        SimulatedTest test =
                AnnotationSupport.findAnnotation(context.getTestMethod(), SimulatedTest.class).orElseThrow();
        Exploration exploration = Exploration.ofSeeds(
                context.getRequiredTestClass().getSimpleName() + "." + context.getRequiredTestMethod().getName(),
                ClusterSpec.of(test.brokers(), test.topics(), test.partitions(), test.config()), test.seeds());
        return Stream.iterate(new Attempt(exploration), attempt -> exploration.hasNext(), Attempt::next)
                .map(TestTemplateInvocationContext.class::cast);
    }

    /** One invocation. */
    private static final class Attempt
            implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor, TestWatcher {

        private final Exploration exploration;
        private @Nullable SimulatedRun run;
        /** The failure of a seed, after which the exploration continues to shrink it. */
        private @Nullable AssertionError discovery;

        Attempt(Exploration exploration) {
            this.exploration = exploration;
        }

        /**
         * Returns the next invocation. Rejects rerunning a single invocation, which would silently use another seed.
         */
        Attempt next() {
            if (run == null && exploration.hasNext()) {
                throw new IllegalStateException("A single invocation of a simulated test cannot run alone; run the "
                        + "whole method, and select a seed with -Dseedlog.seed.");
            }
            return new Attempt(exploration);
        }

        private SimulatedRun run() {
            if (run == null) {
                run = exploration.prepare();
            }
            return run;
        }

        @Override
        public String getDisplayName(int index) {
            return exploration.nextName();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Simulation.class;
        }

        @Override
        public Simulation resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return run().simulation();
        }

        @Override
        public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> method,
                ExtensionContext context) {
            boolean isShrinking = exploration.isShrinking();
            Outcome outcome = run().execute(invocation::proceed);
            exploration.accept(outcome);
            if (isShrinking) {
                Assumptions
                        .abort("The seed " + (outcome.failure() == null ? "passes" : "fails") + " with these faults.");
            } else if (outcome.failure() != null) {
                discovery = exploration.report().ofDiscovery(outcome);
                throw discovery;
            }
        }

        @Override
        public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
            if (discovery == null) {
                exploration.stop();
            }
        }

        @Override
        public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
            if (run == null || !run.hasStarted()) {
                exploration.stop();
            }
        }
    }
}
