package dev.seedlog.testkit;

import java.lang.reflect.AnnotatedElement;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link EmbeddedSeedlog} for JUnit 5 and 6. */
final class EmbeddedSeedlogExtension
        implements ExecutionCondition, BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(EmbeddedSeedlogExtension.class);
    private static final String AUTOWIRED = "org.springframework.beans.factory.annotation.Autowired";

    /** The clusters of the running test classes. Spring has no access to JUnit's stores. */
    private static final Map<Class<?>, ClassCluster> RUNNING = new ConcurrentHashMap<>();

    /** The cluster of a running test class; null if it has none. */
    static @Nullable ClassCluster find(Class<?> testClass) {
        return RUNNING.get(testClass);
    }

    /** Registers the cluster. Only a condition runs before Spring's callbacks in any order of the annotations. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        clusterOf(context);
        return ConditionEvaluationResult.enabled("@EmbeddedSeedlog disables no test");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        clusterOf(context).get();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        ClassCluster cluster = clusterOf(context);
        cluster.beginTest();
        onClose(context, cluster::endTest);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return (type == SeedlogCluster.class || type == Cluster.class)
                && !isAutowired(parameter.getParameter()) && !isAutowired(parameter.getDeclaringExecutable());
    }

    /** Spring resolves such a parameter, and JUnit rejects a second resolver. */
    private static boolean isAutowired(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).anyMatch(each -> each.annotationType().getName().equals(AUTOWIRED));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return clusterOf(context).get();
    }

    private static ClassCluster clusterOf(ExtensionContext context) {
        ClassCluster known = context.getStore(NAMESPACE).get(context.getRequiredTestClass(), ClassCluster.class);
        return known != null ? known : register(context);
    }

    private static ClassCluster register(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        Optional<ClassCluster> own = AnnotationSupport.findAnnotation(testClass, EmbeddedSeedlog.class)
                .map(ClassCluster::new);
        ClassCluster cluster = own.orElseGet(() -> clusterOf(context.getParent().orElseThrow()));
        context.getStore(NAMESPACE).put(testClass, cluster);
        RUNNING.put(testClass, cluster);
        onClose(context, () -> {
            RUNNING.remove(testClass, cluster);
            own.ifPresent(ClassCluster::close);
        });
        return cluster;
    }

    /** Runs an action after the callbacks of all extensions, even if the test has failed or was skipped. */
    private static void onClose(ExtensionContext context, Cleanup action) {
        context.getStore(NAMESPACE).put(action, action);
    }

    /** A value that its store closes. JUnit before 5.13 does not close an {@link AutoCloseable}. */
    @SuppressWarnings("deprecation")
    private interface Cleanup extends AutoCloseable, Store.CloseableResource {

        @Override
        void close();
    }
}
