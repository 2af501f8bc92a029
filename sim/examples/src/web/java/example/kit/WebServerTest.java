package example.kit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Spring Boot's web server accepts requests from the test and from a simulated process. */
class WebServerTest {

    @EnableAutoConfiguration
    @RestController
    static class Orders {

        @Autowired
        private KafkaTemplate<String, String> kafka;
        @Value("${java.io.tmpdir}/last-order")
        private String lastOrder;

        @PostMapping("/orders")
        String take(@RequestBody String order) throws Exception {
            Files.writeString(Path.of(lastOrder), order);
            kafka.send("orders", order).get();
            return "took " + order;
        }
    }

    private static String post(RestClient http, String order) {
        return http.post().uri("http://shop:8080/orders").body(order).retrieve().body(String.class);
    }

    @SimulatedTest(seeds = 3, topics = "orders")
    void noAcceptedOrderIsLost(Simulation sim) {
        var shop = sim.process("shop", () -> SpringApplication.run(Orders.class,
                "--spring.threads.virtual.enabled=" + (sim.seed() % 2 == 0),
                "--spring.kafka.bootstrap-servers=" + sim.bootstrapServers())).allowDiskLoss().awaitListening(8080);
        assertThat(post(RestClient.create(), "a book")).isEqualTo("took a book");

        shop.crashAt(Moment.AFTER_SEND);
        var accepted = new ArrayList<String>();
        var customer = sim.process("customer", () -> {
            var http = RestClient.create();
            while (accepted.size() < 20) {
                Thread.sleep(500);
                try {
                    accepted.add(post(http, "order-" + accepted.size()).substring("took ".length()));
                } catch (RestClientException e) {
                    System.out.println("retrying after " + e);
                }
            }
        });
        sim.injectFaults(ofSeconds(10), shop);
        customer.awaitExit();
        shop.stop();

        assertThat(sim.records("orders")).extracting(ConsumerRecord::value).containsAll(accepted);
    }
}
