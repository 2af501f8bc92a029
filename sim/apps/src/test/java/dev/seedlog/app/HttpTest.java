package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.sun.net.httpserver.HttpServer;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One process calls another with the JDK's HTTP clients, and their calls meet faults. */
class HttpTest {

    private final List<String> charged = new ArrayList<>();
    private final List<Integer> callerPorts = new ArrayList<>();
    private final List<IOException> failures = new ArrayList<>();

    private SimulatedProcess startPayments(Simulation sim) {
        charged.clear();
        return sim.process("payments", () -> {
            var server = HttpServer.create(new InetSocketAddress(80), 0);
            server.createContext("/", call -> {
                charged.add(call.getRequestURI().getPath().substring(1));
                callerPorts.add(call.getRemoteAddress().getPort());
                call.sendResponseHeaders(200, 1);
                call.getResponseBody().write('y');
                call.close();
            });
            server.start();
        }).awaitListening(80);
    }

    private SimulatedProcess startShop(Simulation sim, int orders) {
        return sim.process("shop", () -> {
            var http = HttpClient.newHttpClient();
            for (int order = 0; order < orders;) {
                Thread.sleep(1_000);
                try {
                    http.send(HttpRequest.newBuilder(URI.create("http://payments/order-" + order))
                            .POST(HttpRequest.BodyPublishers.noBody()).timeout(ofSeconds(2)).build(),
                            BodyHandlers.ofString());
                    order++;
                } catch (IOException e) {
                    failures.add(e);
                }
            }
        });
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aRetryAfterALostResponseChargesTwice(Simulation sim) {
        startPayments(sim);
        startShop(sim, 1).loseNextCallResponse().awaitExit();

        assertEquals(List.of("order-0", "order-0"), charged);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aCallTimesOutInAPartition(Simulation sim) {
        var payments = startPayments(sim);
        startShop(sim, 1).partitionFrom(payments, ofSeconds(4)).awaitExit();

        assertInstanceOf(HttpTimeoutException.class, failures.get(0));
        assertEquals(List.of("order-0"), charged);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aUrlConnectionIsKeptAliveByItsProcessForSomeSeconds(Simulation sim) throws Exception {
        startPayments(sim);
        SimulatedProcess.Main call = () -> URI.create("http://payments/").toURL().openStream().readAllBytes();
        call.run();
        sim.process("other", call).awaitExit();
        call.run();
        sim.runFor(ofSeconds(11));
        call.run();

        assertEquals(List.of(0, 1, 0, 3), callerPorts.stream().map(callerPorts::indexOf).toList());
    }

    @Test
    @Tag("slow")
    void randomFaultsFindACallThatIsNotIdempotent() {
        assertFails(SMALL.seeds(20), sim -> {
            var payments = startPayments(sim);
            var shop = startShop(sim, 10);
            sim.injectFaults(ofSeconds(10), payments);
            shop.awaitExit();
            charged.forEach(order -> assertEquals(1, Collections.frequency(charged, order), order));
        }, " to shop ", "calls payments:80: POST /order-");
    }
}
