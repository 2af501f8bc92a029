package example;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.JavaCommand;
import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.Simulation;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The shared settings and test scenario for applications that consume the "orders" topic in the "shipping" group. */
public final class Orders {

    private Orders() {
    }

    /**
     * Settings for String keys and values and manual offset commits. The short session timeout lets the group replace a
     * crashed member quickly.
     */
    public static Map<String, Object> consumerConfig(String servers) {
        return new HashMap<>(Map.of("bootstrap.servers", servers, "group.id", "shipping",
                "auto.offset.reset", "earliest", "enable.auto.commit", "false",
                "session.timeout.ms", "6000", "heartbeat.interval.ms", "1000",
                "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class));
    }

    public static Map<String, Object> producerConfig(String servers) {
        return Map.of("bootstrap.servers", servers,
                "key.serializer", StringSerializer.class, "value.serializer", StringSerializer.class);
    }

    public static JavaCommand springBoot(Simulation sim, Class<?> mainClass) {
        return JavaCommand.of(mainClass, "--spring.kafka.bootstrap-servers=" + sim.bootstrapServers(),
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--spring.kafka.consumer.properties.session.timeout.ms=6000");
    }

    /**
     * Returns when the service has consumed 20 orders, despite random faults and a crash before its first offset
     * commit.
     */
    public static void consumeUnderFaults(Simulation sim, SimulatedProcess service) {
        service.crashAt(Moment.BEFORE_COMMIT);
        sim.feed(20, ofSeconds(15), i -> new ProducerRecord<>("orders", "customer-" + i % 5, "order-" + i));
        sim.awaitUntil(() -> !service.isRunning());
        sim.injectFaults(ofSeconds(10), service);
        sim.awaitConsumed("shipping", "orders");
    }
}
