package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.ScheduledThread;
import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/**
 * Provides sockets on the simulated network. The Kafka clients' {@code Selector} class runs on them unchanged.
 * Libraries cache the provider in static fields, so each call creates a socket for whichever simulated process is
 * calling. Threads outside the simulation get real sockets.
 */
final class SimulatedSelectorProvider extends SelectorProvider {

    static final SelectorProvider INSTANCE = new SimulatedSelectorProvider();

    private SimulatedSelectorProvider() {
    }

    private static JavaProcess process() {
        SimulatedThread self = SimulatedThread.current();
        if (self.isInitializing()) {
            throw self.process().reject("creates a network client in a static initializer",
                    "create it when the process starts, because static fields outlive a crash"
                            + JavaProcess.OR_OWN_STATICS);
        }
        return self.process();
    }

    private static SelectorProvider real(String action, String remedy) {
        if (ScheduledThread.isHeld()) {
            throw SimulatedThread.current().process().reject(action, remedy);
        }
        return provider();
    }

    private static boolean isSimulated(ProtocolFamily family) {
        return ScheduledThread.isHeld() && family != StandardProtocolFamily.UNIX;
    }

    private static SelectorProvider realUnix() {
        return real("opens a Unix domain socket", "use TCP");
    }

    private static SelectorProvider realUdp() {
        return real("opens a UDP socket", "give the application an in-memory fake. If this is Netty's DNS client, use"
                + " its DefaultAddressResolverGroup, or for WebClient set spring.http.clients.reactive.connector=jdk"
                + " (Spring Boot 3.5: spring.http.reactiveclient.connector=jdk)");
    }

    @Override
    public AbstractSelector openSelector() throws IOException {
        return ScheduledThread.isHeld() ? new SimulatedSelector(process()) : provider().openSelector();
    }

    @Override
    public SocketChannel openSocketChannel() throws IOException {
        return ScheduledThread.isHeld() ? new SimulatedSocketChannel(process()) : provider().openSocketChannel();
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) throws IOException {
        return isSimulated(family) ? openSocketChannel() : realUnix().openSocketChannel(family);
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() throws IOException {
        return ScheduledThread.isHeld() ? new SimulatedServerChannel(process()) : provider().openServerSocketChannel();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) throws IOException {
        return isSimulated(family) ? openServerSocketChannel() : realUnix().openServerSocketChannel(family);
    }

    @Override
    public DatagramChannel openDatagramChannel() throws IOException {
        return realUdp().openDatagramChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) throws IOException {
        return realUdp().openDatagramChannel(family);
    }

    @Override
    public Pipe openPipe() throws IOException {
        return real("opens a pipe", "use a BlockingQueue").openPipe();
    }
}
