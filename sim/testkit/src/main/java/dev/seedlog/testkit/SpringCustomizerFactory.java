package dev.seedlog.testkit;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Connects the application context of a Spring test to the cluster of its {@link EmbeddedSeedlog}. Only Spring loads
 * this class, from {@code META-INF/spring.factories}.
 */
final class SpringCustomizerFactory implements ContextCustomizerFactory {

    private static final String NAME = "seedlogCluster";

    /** Boot prefers the properties of one kind of client, which could still name a production cluster. */
    private static final List<String> PREFIXES = List.of("spring.kafka.", "spring.kafka.admin.",
            "spring.kafka.consumer.", "spring.kafka.producer.", "spring.kafka.streams.");

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
            List<ContextConfigurationAttributes> attributes) {
        ClassCluster cluster = EmbeddedSeedlogExtension.find(testClass);
        if (cluster == null && TestContextAnnotationUtils.hasAnnotation(testClass, EmbeddedSeedlog.class)) {
            throw new IllegalStateException("Spring loads " + testClass.getName() + " before its cluster exists: run it"
                    + " with JUnit Jupiter, and put @EmbeddedSeedlog first among its annotations");
        }
        return cluster == null ? null : new Customizer(cluster);
    }

    /** A part of the key of Spring's context cache. So only classes that share a cluster can share a context. */
    private record Customizer(ClassCluster owner) implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            SeedlogCluster cluster = owner.get();
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(NAME, propertiesOf(cluster)));
            context.getBeanFactory().registerSingleton(NAME, cluster);
            owner.beforeClose(context::close);
        }
    }

    private static Map<String, Object> propertiesOf(SeedlogCluster cluster) {
        Map<String, Object> client = cluster.clientConfig();
        Map<String, Object> properties = new TreeMap<>();
        for (String prefix : PREFIXES) {
            properties.put(prefix + "bootstrap-servers", cluster.bootstrapServers());
            properties.put(prefix + "security.protocol", client.get("security.protocol"));
            client.forEach((name, value) -> properties.put(prefix + "properties." + name, value));
        }
        return properties;
    }
}
