package example.webflux;

import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * A Kafka listener uses WebClient to send each order to the application's own WebFlux server, addressed by host name.
 */
class WebFluxTest {

    @SpringBootApplication
    @RestController
    static class Shipping {

        @Autowired
        private KafkaTemplate<String, String> kafka;
        @Autowired
        private WebClient.Builder http;

        public static void main(String[] args) {
            SpringApplication.run(Shipping.class, args);
        }

        @KafkaListener(topics = "orders", groupId = "shipping")
        void forward(String order) {
            http.build().post().uri("http://shipping:8080/shipments").bodyValue(order).retrieve().toBodilessEntity()
                    .timeout(ofSeconds(5)).retryWhen(Retry.fixedDelay(100, ofSeconds(1))).block();
        }

        @PostMapping("/shipments")
        Mono<Void> ship(@RequestBody String order) {
            return Mono.fromFuture(kafka.send("shipments", order)).then();
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        var command = Orders.springBoot(sim, Shipping.class).property("spring.http.reactiveclient.connector", "jdk");
        Orders.consumeUnderFaults(sim, sim.process("shipping", command));

        sim.assertPipeline("orders", "shipments").losesNothing();
    }
}
