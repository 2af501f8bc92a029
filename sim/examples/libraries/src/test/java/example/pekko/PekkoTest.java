package example.pekko;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.kafka.CommitterSettings;
import org.apache.pekko.kafka.ConsumerMessage.Committable;
import org.apache.pekko.kafka.ConsumerSettings;
import org.apache.pekko.kafka.ProducerMessage;
import org.apache.pekko.kafka.ProducerSettings;
import org.apache.pekko.kafka.Subscriptions;
import org.apache.pekko.kafka.javadsl.Consumer;
import org.apache.pekko.kafka.javadsl.Producer;

/** A Pekko Connectors stream commits each order's offset after the broker has acknowledged the shipment record. */
class PekkoTest {

    static class Shipping {

        public static void main(String[] args) {
            var system = ActorSystem.create("shipping");
            var consumer = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                    .withBootstrapServers(args[0]).withGroupId("shipping")
                    .withProperties(Map.of("auto.offset.reset", "earliest", "session.timeout.ms", "6000"));
            var producer = ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                    .withBootstrapServers(args[0]);
            var committer = CommitterSettings.create(system).withMaxInterval(ofSeconds(1));
            Consumer.committableSource(consumer, Subscriptions.topics("orders"))
                    .map(order -> ProducerMessage.<String, String, Committable>single(
                            new ProducerRecord<>("shipments", order.record().value()), order.committableOffset()))
                    .runWith(Producer.committableSink(producer, committer), system)
                    .whenComplete((done, failure) -> System.exit(1));
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        Orders.consumeUnderFaults(sim, sim.process("shipping", Shipping.class, sim.bootstrapServers()));

        sim.assertPipeline("orders", "shipments").losesNothing();
    }
}
