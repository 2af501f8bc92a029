package example.asyncacks;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;

/**
 * With asynchronous acknowledgements, a spring-kafka 4.0.7 listener can permanently stop fetching after a rebalance
 * (spring-kafka issue 4687). Release 4.0.8 has the fix.
 */
class AsyncAcksTest {

    /**
     * Each order takes up to eight seconds in a thread pool, so acknowledgements are still pending during a rebalance.
     */
    private static void listen(String servers) {
        var workers = Executors.newScheduledThreadPool(2);
        var random = new Random();
        AcknowledgingMessageListener<String, String> listener =
                (order, ack) -> workers.schedule(() -> ack.acknowledge(), random.nextInt(8_000), TimeUnit.MILLISECONDS);
        var container = new ContainerProperties("orders");
        container.setMessageListener(listener);
        container.setAckMode(ContainerProperties.AckMode.MANUAL);
        container.setAsyncAcks(true);
        var consumers = new DefaultKafkaConsumerFactory<String, String>(Orders.consumerConfig(servers));
        new KafkaMessageListenerContainer<>(consumers, container).start();
    }

    @SimulatedTest(seeds = 100, topics = "orders", partitions = 4)
    void everyOrderIsConsumed(Simulation sim) {
        var first = sim.process("shipping-1", () -> listen(sim.bootstrapServers()));
        var second = sim.process("shipping-2", () -> listen(sim.bootstrapServers()));
        sim.feed(90, ofSeconds(30), i -> new ProducerRecord<>("orders", "order-" + i));

        sim.injectFaults(ofSeconds(15), first, second);

        sim.awaitConsumed("shipping", "orders");
    }
}
