package dev.seedlog.simjvm;

import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/** Provides non-blocking client sockets on the simulated network. Kafka's own Selector runs on them unchanged. */
final class SimulatedSelectorProvider extends SelectorProvider {

    private final JavaProcess process;

    SimulatedSelectorProvider(JavaProcess process) {
        this.process = process;
    }

    @Override
    public AbstractSelector openSelector() {
        return new SimulatedSelector(process);
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new SimulatedSocketChannel(process);
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        throw process.reject("listens on a socket", "start the application without its web server");
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        throw process.reject("opens a UDP socket", "give the application an in-memory fake");
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }

    @Override
    public Pipe openPipe() {
        throw process.reject("opens a pipe", "use a BlockingQueue");
    }
}
