package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** The attributes of Spring's annotation. */
class EmbeddedOptionsTest {

    @EmbeddedSeedlog(brokerProperties = {"listeners=PLAINTEXT://localhost:PORT", "port=PORT"})
    private interface WithListener {
    }

    @EmbeddedSeedlog(brokers = 2, count = 3)
    private interface WithTwoCounts {
    }

    @Test
    void aBrokerTakesThePortOfItsListener() {
        String address;
        try (var earlier = SeedlogCluster.real().start()) {
            address = earlier.bootstrapServers();
        }
        var options = EmbeddedOptions.of(WithListener.class.getAnnotation(EmbeddedSeedlog.class),
                text -> text.replace("PORT", address.split(":")[1]));

        try (var cluster = SeedlogCluster.start(options)) {
            assertEquals(address, cluster.bootstrapServers());
        }
    }

    @Test
    void twoCountsAreRejected() {
        assertThrows(IllegalArgumentException.class,
                () -> EmbeddedOptions.of(WithTwoCounts.class.getAnnotation(EmbeddedSeedlog.class), text -> text));
    }
}
