package dev.seedlog.testkit;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ClassUtils;

/**
 * Starts the cluster for a Spring test annotated with {@link EmbeddedSeedlog}, and registers the cluster in the
 * application context. Spring discovers this class through {@code META-INF/spring.factories}; tests that do not use
 * Spring never load it.
 */
final class SpringCustomizerFactory implements ContextCustomizerFactory {

    private static final String NAME = "seedlogCluster";

    /** Spring Boot gives precedence to client-specific properties, which could still point to a production cluster. */
    private static final List<String> PREFIXES = List.of("spring.kafka.", "spring.kafka.admin.",
            "spring.kafka.consumer.", "spring.kafka.producer.", "spring.kafka.streams.");

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
            List<ContextConfigurationAttributes> attributes) {
        EmbeddedSeedlog annotation = TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedSeedlog.class);
        return annotation == null ? null : new Customizer(annotation);
    }

    /** A bean of the test's current application context. */
    static <T> T beanOf(ExtensionContext test, Class<T> type) {
        return SpringExtension.getApplicationContext(test).getBean(type);
    }

    /** Forms part of Spring's context cache key, so test classes with equal annotations can share a context. */
    private record Customizer(EmbeddedSeedlog annotation) implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            var shared = new SharedCluster(
                    EmbeddedOptions.of(annotation, context.getEnvironment()::resolveRequiredPlaceholders));
            var beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
            // The first bean is destroyed last. Without their brokers, clients would wait for timeouts.
            beans.registerDisposableBean(NAME, shared::close);
            beans.registerSingleton(NAME, shared.get());
            beans.registerSingleton(SharedCluster.class.getName(), shared);
            if (ClassUtils.isPresent(SpringBroker.INTERFACE, context.getClassLoader())) {
                beans.registerSingleton(SpringBroker.BEAN_NAME, new SpringBroker(shared));
            }
            Map<String, Object> properties = propertiesOf(shared.get());
            if (!annotation.bootstrapServersProperty().isEmpty()) {
                properties.put(annotation.bootstrapServersProperty(), shared.get().bootstrapServers());
            }
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(NAME, properties));
        }
    }

    private static Map<String, Object> propertiesOf(SeedlogCluster cluster) {
        Map<String, Object> client = cluster.clientConfig();
        Map<String, Object> properties = new TreeMap<>();
        properties.put(SpringBroker.SPRING_EMBEDDED_KAFKA_BROKERS, cluster.bootstrapServers());
        for (String prefix : PREFIXES) {
            properties.put(prefix + "bootstrap-servers", cluster.bootstrapServers());
            properties.put(prefix + "security.protocol", client.get("security.protocol"));
            client.forEach((name, value) -> properties.put(prefix + "properties." + name, value));
        }
        return properties;
    }
}
