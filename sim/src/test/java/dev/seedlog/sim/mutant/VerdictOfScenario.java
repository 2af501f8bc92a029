package dev.seedlog.sim.mutant;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.BiFunction;

/** Runs a scenario with the classes of its own class loader. Arguments and results only have types of the JDK. */
public final class VerdictOfScenario implements BiFunction<String, Long, String> {

    /** Runs a test, {@code class#method}, with its own seed, and returns the reason why it failed, or nothing. */
    @Override
    public String apply(String scenario, Long unused) {
        try {
            int method = scenario.indexOf('#');
            Class<?> test = Class.forName(scenario.substring(0, method), true, getClass().getClassLoader());
            var constructor = test.getDeclaredConstructor();
            constructor.setAccessible(true);
            Object scenarios = constructor.newInstance();
            Method told = scenarios.getClass().getDeclaredMethod(scenario.substring(method + 1));
            told.setAccessible(true);
            told.invoke(scenarios);
            return "";
        } catch (InvocationTargetException failure) {
            return (failure.getCause() instanceof AssertionError ? "Assertion failed: " : "") + failure.getCause();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("there is no story " + scenario, e);
        }
    }
}
