package example.reactor;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;
import reactor.util.retry.Retry;

/** Reactor's schedulers are static, so this application must start through its main class. */
class ReactorKafkaTest {

    static class Shipping {

        public static void main(String[] args) {
            var options = ReceiverOptions.<String, String>create(Orders.consumerConfig(args[0]));
            var orders = KafkaReceiver.create(options.subscription(List.of("orders"))).receive()
                    .publishOn(Schedulers.boundedElastic());
            var sender = KafkaSender.<String, String>create(SenderOptions.create(Orders.producerConfig(args[0])));
            orders.concatMap(order -> sender.createOutbound()
                    .send(Mono.just(new ProducerRecord<>("shipments", order.value()))).then()
                    .doOnSuccess(sent -> order.receiverOffset().acknowledge()))
                    .retryWhen(Retry.fixedDelay(100, ofSeconds(1))).blockLast();
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        Orders.consumeUnderFaults(sim, sim.process("shipping", Shipping.class, sim.bootstrapServers()));

        sim.assertPipeline("orders", "shipments").losesNothing();
    }
}
