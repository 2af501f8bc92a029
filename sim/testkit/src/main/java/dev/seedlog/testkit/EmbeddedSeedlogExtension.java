package dev.seedlog.testkit;

import java.lang.reflect.AnnotatedElement;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link EmbeddedSeedlog} for JUnit 5 and 6. */
final class EmbeddedSeedlogExtension implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(EmbeddedSeedlogExtension.class);
    private static final String AUTOWIRED = "org.springframework.beans.factory.annotation.Autowired";

    private static final String SPRING_EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    @Override
    public void beforeAll(ExtensionContext context) {
        if (!isOfSpring(context)) {
            clusterOf(context);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        SharedCluster cluster = clusterOf(context);
        cluster.beginTest();
        onClose(context, cluster::endTest);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return (type == SeedlogCluster.class || type == Cluster.class || type.getName().equals(SpringBroker.INTERFACE))
                && !isAutowired(parameter.getParameter()) && !isAutowired(parameter.getDeclaringExecutable());
    }

    /** Spring resolves such a parameter, and JUnit rejects a second resolver. */
    private static boolean isAutowired(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).anyMatch(each -> each.annotationType().getName().equals(AUTOWIRED));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (isOfSpring(context)) {
            return SpringCustomizerFactory.beanOf(context, type);
        }
        SharedCluster cluster = clusterOf(context);
        return type.isInstance(cluster.get()) ? cluster.get() : new SpringBroker(cluster);
    }

    private static boolean isOfSpring(ExtensionContext context) {
        return classesAround(context)
                .flatMap(each -> AnnotationSupport.findRepeatableAnnotations(each.getTestClass(), ExtendWith.class)
                        .stream())
                .flatMap(annotation -> Stream.of(annotation.value()))
                .anyMatch(extension -> extension.getName().equals(SPRING_EXTENSION));
    }

    /** The contexts of the test's class and of those that enclose it, the innermost first. */
    private static Stream<ExtensionContext> classesAround(ExtensionContext context) {
        return Stream.iterate(context, each -> each.getTestClass().isPresent(), each -> each.getParent().orElseThrow())
                .filter(each -> each.getTestMethod().isEmpty());
    }

    private static SharedCluster clusterOf(ExtensionContext context) {
        if (isOfSpring(context)) {
            return SpringCustomizerFactory.beanOf(context, SharedCluster.class);
        }
        ExtensionContext owner = classesAround(context).filter(each -> annotationOf(each).isPresent()).findFirst()
                .orElseThrow();
        SharedCluster cluster = owner.getStore(NAMESPACE).get(owner.getRequiredTestClass(), SharedCluster.class);
        if (cluster == null) {
            cluster = new SharedCluster(EmbeddedOptions.of(annotationOf(owner).orElseThrow(), text -> text));
            owner.getStore(NAMESPACE).put(owner.getRequiredTestClass(), cluster);
            onClose(owner, cluster::close);
        }
        return cluster;
    }

    private static Optional<EmbeddedSeedlog> annotationOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getTestClass(), EmbeddedSeedlog.class);
    }

    /** Runs an action after the callbacks of all extensions, even if the test has failed or was skipped. */
    private static void onClose(ExtensionContext context, Cleanup action) {
        context.getStore(NAMESPACE).put(action, action);
    }

    /** An action that JUnit's extension store runs on close. JUnit before 5.13 ignores {@link AutoCloseable}. */
    @SuppressWarnings("deprecation")
    private interface Cleanup extends AutoCloseable, Store.CloseableResource {

        @Override
        void close();
    }
}
