package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Resolves the host name for an outgoing connection, and tries each resolved address in sequence. */
final class ConnectAttempts {

    private final ShardSockets sockets;
    private final HostPort remote;
    private InetAddress[] addresses = {};
    private int tried;
    private CloseReason failure = CloseReason.UNREACHABLE;

    ConnectAttempts(ShardSockets sockets, HostPort remote) {
        this.sockets = sockets;
        this.remote = remote;
    }

    /**
     * Resolves the host. {@code then} runs immediately if no DNS lookup is needed, otherwise in a later network phase.
     */
    void resolve(Runnable then) {
        InetAddress[] literal = HostNames.withoutLookup(remote.host());
        if (literal == null) {
            sockets.lookUp(remote.host(), found -> onResolved(found, then));
        } else {
            onResolved(literal, then);
        }
    }

    private void onResolved(InetAddress[] found, Runnable then) {
        addresses = found;
        then.run();
    }

    /** Returns a socket that is connecting or connected to the next address; null if all have failed. */
    @Nullable SocketChannel next() {
        while (tried < addresses.length) {
            InetSocketAddress address = new InetSocketAddress(addresses[tried++], remote.port());
            SocketChannel channel = null;
            try {
                channel = SocketChannel.open();
                sockets.settings().apply(channel);
                channel.connect(address);
                return channel;
            } catch (IOException | RuntimeException e) {
                onFailed(channel, e);
            }
        }
        return null;
    }

    /** Closes the socket of a failed attempt. */
    void onFailed(@Nullable SocketChannel channel, Exception cause) {
        CloseHelper.quietClose(channel);
        failure = NetworkErrors.ofConnect(cause);
    }

    /** Why the last attempt has failed; UNREACHABLE if the host has no address. */
    CloseReason failure() {
        return failure;
    }
}
