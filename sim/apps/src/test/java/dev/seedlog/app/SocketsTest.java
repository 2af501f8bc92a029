package dev.seedlog.app;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Blocking and listening sockets behave on the simulated network as they do on a real one. */
class SocketsTest {

    private static final int PORT = 7;

    private static SimulatedProcess startEcho(Simulation sim) {
        return sim.process("echo", () -> {
            var server = new ServerSocket(PORT);
            while (true) {
                try (Socket caller = server.accept()) {
                    caller.getOutputStream().write(caller.getInputStream().readAllBytes());
                }
            }
        }).awaitListening(PORT);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aHalfClosedSocketStillGetsItsResponse(Simulation sim) throws IOException {
        startEcho(sim);
        byte[] bytes = new byte[8 << 20];
        new Random().nextBytes(bytes);
        try (var socket = new Socket(InetAddress.getByName("echo").getHostAddress(), PORT)) {
            socket.getOutputStream().write(bytes, 0, bytes.length / 2);
            socket.getOutputStream().write(bytes, bytes.length / 2, bytes.length / 2);
            socket.shutdownOutput();

            assertArrayEquals(bytes, socket.getInputStream().readAllBytes());
            assertEquals("echo", socket.getInetAddress().getHostName());
        }
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aReadTimesOutAndACrashResetsTheConnection(Simulation sim) throws IOException {
        var echo = startEcho(sim);
        var socket = new Socket("echo", PORT);
        socket.setSoTimeout(2_000);
        assertThrows(SocketTimeoutException.class, socket.getInputStream()::read);

        echo.crash();
        assertThrows(SocketException.class, socket.getInputStream()::read);
        assertThrows(ConnectException.class, () -> new Socket("echo", PORT));
        echo.awaitListening(PORT);
        new Socket("echo", PORT).close();
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aPortIsTakenUntilItsSocketCloses() throws IOException {
        var server = new ServerSocket(0);
        assertThrows(BindException.class, () -> new ServerSocket(server.getLocalPort()));
        assertEquals(new Socket("localhost", server.getLocalPort()).getLocalPort(), server.accept().getPort());

        CompletableFuture.runAsync(() -> assertDoesNotThrow(server::close));
        assertThrows(SocketException.class, server::accept);
        new ServerSocket(server.getLocalPort()).close();
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void anInterruptClosesABlockedChannel(Simulation sim) throws IOException {
        startEcho(sim);
        var channel = SocketChannel.open(new InetSocketAddress("echo", PORT));
        CompletableFuture.runAsync(Thread.currentThread()::interrupt);

        assertThrows(ClosedByInterruptException.class, () -> channel.read(ByteBuffer.allocate(1)));
        assertFalse(channel.isOpen());
    }
}
