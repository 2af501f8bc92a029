package example.retrytopics;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An order that always fails passes through a retry topic to the dead-letter topic. */
class RetryTopicsTest {

    @SpringBootApplication
    @EnableScheduling
    static class Shipping {

        @Autowired
        private KafkaTemplate<String, String> kafka;

        public static void main(String[] args) {
            SpringApplication.run(Shipping.class, args);
        }

        @RetryableTopic
        @KafkaListener(topics = "orders", groupId = "shipping")
        void ship(String order) {
            if (order.equals("order-3")) {
                throw new IllegalStateException("no stock for " + order);
            }
            kafka.send("shipments", order).join();
        }

        @DltHandler
        void shipFromSupplier(String order) {
            kafka.send("shipments", order).join();
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        Orders.consumeUnderFaults(sim, sim.process("shipping", Orders.springBoot(sim, Shipping.class)));

        sim.assertPipeline("orders", "shipments").losesNothing();
    }
}
