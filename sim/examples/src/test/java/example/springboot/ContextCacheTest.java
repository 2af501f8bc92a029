package example.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.EmbeddedSeedlog;
import dev.seedlog.testkit.Security;
import dev.seedlog.testkit.SeedlogCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.core.KafkaTemplate;

/** An application context belongs to one cluster, and ends with it. The cluster's properties replace the project's. */
@SpringBootTest(properties = {"spring.kafka.consumer.bootstrap-servers=production.invalid:9092",
    "spring.kafka.producer.security.protocol=SSL"})
@EmbeddedSeedlog(topics = "orders", security = Security.SASL_SSL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContextCacheTest {

    private final List<ConfigurableApplicationContext> endedContexts = new ArrayList<>();
    private final ConfigurableApplicationContext context;
    private final SeedlogCluster cluster;

    @Autowired
    ContextCacheTest(ConfigurableApplicationContext context, SeedlogCluster cluster) {
        this.context = context;
        this.cluster = cluster;
    }

    @Nested
    class WithTheSameCluster {

        @Test
        void sharesTheContext(SeedlogCluster same, @Autowired KafkaTemplate<String, String> kafka) throws Exception {
            assertThat(same).isSameAs(cluster);
            kafka.send("orders", "a book");
            assertThat(context.getBean(Shop.class).nextOrder()).isEqualTo("a book");
        }
    }

    @Nested
    @EmbeddedSeedlog(topics = "orders", security = Security.SASL_SSL)
    class WithAnEqualAnnotation {

        @Test
        void hasItsOwnContext(SeedlogCluster own, ConfigurableApplicationContext ownContext) {
            assertThat(ownContext.getEnvironment().getProperty("spring.kafka.bootstrap-servers"))
                    .isEqualTo(own.bootstrapServers())
                    .isNotEqualTo(cluster.bootstrapServers());
            endedContexts.add(ownContext);
        }
    }

    @AfterAll
    void contextsEndWithTheirClusters() {
        assertThat(endedContexts).noneMatch(ConfigurableApplicationContext::isActive);
        assertThat(context.isActive()).isTrue();
    }
}
