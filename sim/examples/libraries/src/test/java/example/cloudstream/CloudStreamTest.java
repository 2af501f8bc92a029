package example.cloudstream;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.util.function.Function;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Tests a Spring Cloud Stream function whose Kafka binder waits until the output is fully replicated. */
class CloudStreamTest {

    @SpringBootApplication
    static class Shipping {

        public static void main(String[] args) {
            SpringApplication.run(Shipping.class, args);
        }

        @Bean
        Function<String, String> ship() {
            return order -> order;
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        var command = Orders.springBoot(sim, Shipping.class)
                .property("spring.cloud.stream.bindings.ship-in-0.destination", "orders")
                .property("spring.cloud.stream.bindings.ship-in-0.group", "shipping")
                .property("spring.cloud.stream.bindings.ship-out-0.destination", "shipments")
                .property("spring.cloud.stream.kafka.bindings.ship-out-0.producer.sync", "true")
                .property("spring.cloud.stream.kafka.binder.required-acks", "all");
        Orders.consumeUnderFaults(sim, sim.process("shipping", command));

        sim.assertPipeline("orders", "shipments").losesNothing();
    }
}
