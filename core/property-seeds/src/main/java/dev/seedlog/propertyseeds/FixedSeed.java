package dev.seedlog.propertyseeds;

import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Derives the seed of each jqwik property from its name, so that a build never fails at random. jqwik loads this hook
 * as a service.
 *
 * <p>To override the seed, set the system property {@value #SEED} to {@code random}, or to the seed that jqwik printed
 * for a failure.
 */
public final class FixedSeed implements AroundPropertyHook {

    private static final String SEED = "seedlog.properties.seed";

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        String seed = System.getProperty(SEED, String.valueOf(context.targetMethod().getName().hashCode()));
        if (!seed.equals("random")) {
            attributes.setSeed(seed);
        }
        // By default, jqwik replays the last failure recorded on this host.
        attributes.setAfterFailure(AfterFailureMode.RANDOM_SEED);
        return property.execute();
    }
}
