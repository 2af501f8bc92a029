package example.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.Broker;
import dev.seedlog.testkit.EmbeddedSeedlog;
import dev.seedlog.testkit.Security;
import dev.seedlog.testkit.SeedlogCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/**
 * An embedded cluster belongs to one Spring application context, and is closed with that context. The cluster's
 * properties override the application's properties.
 */
@SpringBootTest(properties = {"spring.kafka.consumer.bootstrap-servers=production.invalid:9092",
    "spring.kafka.producer.security.protocol=SSL"})
@EmbeddedSeedlog(topics = "orders", security = Security.SASL_SSL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContextCacheTest {

    private final List<Broker> ofDirtyContexts = new ArrayList<>();
    private final SeedlogCluster cluster;

    @Autowired
    ContextCacheTest(SeedlogCluster cluster) {
        this.cluster = cluster;
    }

    @Nested
    @EmbeddedSeedlog(topics = "orders", security = Security.SASL_SSL)
    class WithAnEqualAnnotation {

        @Test
        void sharesTheCluster(SeedlogCluster same, @Autowired KafkaTemplate<String, String> kafka, @Autowired Shop shop)
                throws Exception {
            assertThat(same).isSameAs(cluster);
            kafka.send("orders", "a book");
            assertThat(shop.nextOrder()).isEqualTo("a book");
        }
    }

    @Nested
    @EmbeddedSeedlog(topics = "orders")
    class WithAnotherAnnotation {

        @RepeatedTest(2)
        @DirtiesContext
        void hasANewClusterWithEachContext(SeedlogCluster own) {
            assertThat(own).isNotSameAs(cluster);
            own.createTopic("only-once", 1);
            ofDirtyContexts.addAll(own.brokers());
        }
    }

    @AfterAll
    void clustersEndWithTheirContexts() {
        assertThat(ofDirtyContexts).noneMatch(Broker::isRunning);
        assertThat(cluster.brokers()).allMatch(Broker::isRunning);
    }
}
