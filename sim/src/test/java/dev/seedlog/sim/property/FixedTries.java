package dev.seedlog.sim.property;

import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each property a few tries from a fixed seed, so that a build never fails at random. Two system properties
 * change that:
 *
 * <ul>
 *   <li>{@value #SEED} is {@code random}, or the seed that jqwik has printed for a failure.
 *   <li>{@value #TRIES} is the number of runs of each property.
 * </ul>
 */
public final class FixedTries implements AroundPropertyHook {
    public static final String TRIES = "seedlog.properties.tries";
    private static final String SEED = "seedlog.properties.seed";
    private static final int DEFAULT_TRIES = 10;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        String seed = System.getProperty(SEED, String.valueOf(context.targetMethod().getName().hashCode()));
        if (!seed.equals("random")) {
            attributes.setSeed(seed);
        }
        attributes.setTries(Integer.getInteger(TRIES, DEFAULT_TRIES));
        attributes.setGeneration(GenerationMode.RANDOMIZED);
        attributes.setEdgeCases(EdgeCasesMode.NONE);
        // By default, jqwik replays the last failure of this machine, and stops shrinking after 10 s.
        attributes.setAfterFailure(AfterFailureMode.RANDOM_SEED);
        attributes.setShrinking(ShrinkingMode.FULL);
        return property.execute();
    }
}
