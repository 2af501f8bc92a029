package dev.seedlog.sim.property;

import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives each property of a cluster a few tries, or as many as the system property {@value #TRIES} says. */
public final class FixedTries implements AroundPropertyHook {
    public static final String TRIES = "seedlog.properties.tries";
    private static final int DEFAULT_TRIES = 10;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        attributes.setTries(Integer.getInteger(TRIES, DEFAULT_TRIES));
        attributes.setGeneration(GenerationMode.RANDOMIZED);
        attributes.setEdgeCases(EdgeCasesMode.NONE);
        // A failed try shrinks its whole plan with Shrinker.
        attributes.setShrinking(ShrinkingMode.OFF);
        return property.execute();
    }
}
