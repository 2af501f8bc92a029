package dev.seedlog.simjvm;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Connection;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Resolves the names and addresses of simulated hosts, and tracks the ports that their Java processes have used. */
final class Hosts {

    private final SimWorld world;
    private final Set<HostPort> services = new HashSet<>();
    private final Map<Integer, HostPort> forwarded = new HashMap<>();
    private final Map<List<HostPort>, Long> streamLengths = new HashMap<>();

    Hosts(SimWorld world) {
        this.world = world;
    }

    /** Every name has an address, so that a connection to a wrong host can be rejected with a reason. */
    InetAddress resolve(String host) {
        if (host.equals("localhost")) {
            return InetAddress.getLoopbackAddress();
        }
        int number = world.nodes().stream().filter(node -> node.host().equals(host)).findFirst()
                .map(found -> found.index() + 1).orElse(0);
        try {
            return InetAddress.getByAddress(host, new byte[] {10, 0, (byte) (number >> Byte.SIZE), (byte) number});
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address of four bytes is valid", e);
        }
    }

    InetSocketAddress resolve(HostPort address) {
        return new InetSocketAddress(resolve(address.host()), address.port());
    }

    Optional<String> nameOf(InetAddress address) {
        return world.nodes().stream().map(SimNode::host).filter(host -> resolve(host).equals(address)).findFirst();
    }

    /**
     * Resolves a destination address as seen from a host. A local port is routable once a process has listened on it or
     * it has been forwarded.
     */
    Optional<HostPort> route(String from, InetSocketAddress to) {
        InetAddress address = to.isUnresolved() ? resolve(to.getHostString()) : to.getAddress();
        return address.isLoopbackAddress() || address.isAnyLocalAddress()
                ? Optional.of(new HostPort(from, to.getPort())).filter(this::isService)
                        .or(() -> Optional.ofNullable(forwarded.get(to.getPort())))
                : nameOf(address).map(host -> new HostPort(host, to.getPort()));
    }

    void forward(int localPort, HostPort to) {
        forwarded.put(localPort, to);
    }

    void onListen(HostPort address) {
        services.add(address);
    }

    /** Whether a Java process has listened at an address, which is therefore no broker's. */
    boolean isService(HostPort address) {
        return services.contains(address);
    }

    /**
     * A {@link Connection} cannot close one direction. So the sender records the length of its stream here, and sends
     * one more byte. That byte is delayed or lost like a FIN, and the receiver takes it for one.
     */
    void onOutputShutDown(Connection sender, long lengthBytes) {
        streamLengths.put(List.of(sender.local(), sender.remote()), lengthBytes);
    }

    long inputLengthBytes(Connection receiver) {
        return streamLengths.isEmpty() ? Long.MAX_VALUE
                : streamLengths.getOrDefault(List.of(receiver.remote(), receiver.local()), Long.MAX_VALUE);
    }

    /** Ephemeral ports are used again in a long run. */
    void onOpened(Connection sender) {
        streamLengths.remove(List.of(sender.local(), sender.remote()));
    }
}
