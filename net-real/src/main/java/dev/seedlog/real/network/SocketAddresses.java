package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Converts JDK socket addresses to {@code HostPort}. */
final class SocketAddresses {

    static final HostPort UNKNOWN = new HostPort("0.0.0.0", 0);

    private SocketAddresses() {
    }

    /** The numeric form of an address; {@link #UNKNOWN} for null. */
    static HostPort of(SocketAddress address) {
        return address instanceof InetSocketAddress known
                ? new HostPort(known.getAddress().getHostAddress(), known.getPort()) : UNKNOWN;
    }
}
