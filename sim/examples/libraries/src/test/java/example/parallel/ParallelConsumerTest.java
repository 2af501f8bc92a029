package example.parallel;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelEoSStreamProcessor;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Confluent's parallel consumer ships the orders of different customers at the same time. */
class ParallelConsumerTest {

    static class Shipping {

        public static void main(String[] args) throws InterruptedException {
            var processor = new ParallelEoSStreamProcessor<>(ParallelConsumerOptions.<String, String>builder()
                    .consumer(new KafkaConsumer<>(Orders.consumerConfig(args[0])))
                    .producer(new KafkaProducer<>(Orders.producerConfig(args[0]))).maxConcurrency(4).build());
            processor.subscribe(List.of("orders"));
            processor.pollAndProduce(order -> new ProducerRecord<>("shipments", order.value()));
            while (!processor.isClosedOrFailed()) {
                Thread.sleep(1_000);
            }
            System.exit(1);
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        Orders.consumeUnderFaults(sim, sim.process("shipping", Shipping.class, sim.bootstrapServers()));

        sim.assertPipeline("orders", "shipments").losesNothing();
    }
}
