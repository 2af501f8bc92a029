package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Exchanger;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** The annotation gives each test class a cluster, ends its faults after each test, and closes it. */
@EmbeddedSeedlog(topics = "orders", partitions = 2)
class EmbeddedSeedlogTest {

    private static final String PARALLEL = "junit.jupiter.execution.parallel.";
    private static final String IS_LAUNCHED = "dev.seedlog.testkit.EmbeddedSeedlogTest#isLaunched";

    private final SeedlogCluster cluster;

    EmbeddedSeedlogTest(SeedlogCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    static void createTopic(Cluster cluster) {
        cluster.createTopic("payments", 1);
    }

    @RepeatedTest(2)
    void topicsRemainFromTestToTestButFaultsDoNot() {
        assertTrue(cluster.broker(1).isRunning());
        assertEquals(cluster.leaderOf("payments", 0), cluster.leaderOf("orders", 1).kill());
    }

    @Nested
    class WithoutTheAnnotation {

        @Test
        void sharesTheCluster(Cluster nested) {
            assertSame(cluster, nested);
        }
    }

    @Nested
    @EmbeddedSeedlog(security = Security.SASL_PLAINTEXT)
    class WithTheAnnotation {

        @Test
        void hasItsOwnCluster(SeedlogCluster nested) {
            assertEquals("PLAINTEXT", cluster.clientConfig().get("security.protocol"));
            assertEquals("SASL_PLAINTEXT", nested.clientConfig().get("security.protocol"));
        }
    }

    @Nested
    @EmbeddedSeedlog(schemaRegistry = true)
    class WithASchemaRegistry {

        @Test
        void clientsGetItsUrl(SeedlogCluster nested) throws IOException {
            try (InputStream subjects = URI.create(nested.schemaRegistryUrl() + "/subjects").toURL().openStream()) {
                assertEquals("[]", new String(subjects.readAllBytes(), StandardCharsets.UTF_8));
            }
            assertEquals(nested.schemaRegistryUrl(), nested.clientConfig().get("schema.registry.url"));
            assertThrows(IllegalStateException.class, cluster::schemaRegistryUrl);
        }
    }

    @Test
    void parallelClassesHaveTheirOwnClustersWhichAreClosed() {
        assertEquals(2, launch(First.class, Second.class).getTestsSucceededCount());
        assertEquals(List.of(false, false), First.BROKERS.stream().map(Broker::isRunning).toList());
    }

    @Test
    void aMisspeltSettingFailsTheClassOnce() {
        assertEquals(List.of("brokers have no setting 'num.partitons'; did you mean 'num.partitions'?"),
                launch(Misspelt.class).getFailures().stream().map(each -> each.getException().getMessage()).toList());
    }

    @Test
    void aFailedRecoveryIsRepeatedBeforeTheNextTest() {
        var owner =
                new SharedCluster(EmbeddedOptions.of(First.class.getAnnotation(EmbeddedSeedlog.class), text -> text));
        try {
            owner.beginTest();
            Broker broker = owner.get().broker(1).kill();
            broker.node().config("num.partitions", "many");
            assertThrows(RuntimeException.class, owner::endTest);
            broker.node().config("num.partitions", null);
            owner.beginTest();
            assertTrue(broker.isRunning());
        } finally {
            owner.close();
        }
    }

    private static TestExecutionSummary launch(Class<?>... classes) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .configurationParameters(Map.of(IS_LAUNCHED, "true", PARALLEL + "enabled", "true",
                        PARALLEL + "mode.classes.default", "concurrent", PARALLEL + "config.strategy", "fixed",
                        PARALLEL + "config.fixed.parallelism", "3"))
                .build(), listener);
        return listener.getSummary();
    }

    /** Keeps an IDE from running the classes below by themselves. */
    static boolean isLaunched(ExtensionContext context) {
        return context.getConfigurationParameter(IS_LAUNCHED).isPresent();
    }

    @EmbeddedSeedlog
    @EnabledIf(IS_LAUNCHED)
    static class First {

        static final Set<Broker> BROKERS = ConcurrentHashMap.newKeySet();
        private static final Exchanger<Broker> OTHER_CLASS = new Exchanger<>();

        @Test
        void meetsTheOtherClass(Cluster cluster) throws Exception {
            BROKERS.add(OTHER_CLASS.exchange(cluster.broker(1), 1, TimeUnit.MINUTES));
        }
    }

    @EnabledIf(IS_LAUNCHED)
    static class Second extends First {
    }

    @EmbeddedSeedlog(config = "num.partitons=3")
    @EnabledIf(IS_LAUNCHED)
    static class Misspelt extends First {
    }
}
