package dev.seedlog.app;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Virtual threads are simulated like any other. */
class VirtualThreadsTest {

    @SimulatedTest(seeds = 1, brokers = 1)
    void theyWaitInVirtualTimeAndEndWithTheirProcess(Simulation sim) {
        List<Integer> done = new ArrayList<>();
        var app = sim.process("app", () -> Executors.newVirtualThreadPerTaskExecutor().invokeAll(
                Stream.of(3, 2, 1).<Callable<Boolean>>map(seconds -> () -> {
                    TimeUnit.SECONDS.sleep(seconds);
                    return done.add(seconds);
                }).toList()));
        sim.runFor(ofMillis(2_500));
        app.kill();
        sim.runFor(ofMillis(2_500));

        assertEquals(List.of(1, 2), done);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void anInterruptEndsTheirWaitOnASocket(Simulation sim) throws Exception {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        var accepted = threads.submit(new ServerSocket(0)::accept);
        sim.runFor(ofMillis(1));
        threads.shutdownNow();

        assertInstanceOf(SocketException.class, assertThrows(ExecutionException.class, accepted::get).getCause());
    }
}
