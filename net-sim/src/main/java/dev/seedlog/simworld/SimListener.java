package dev.seedlog.simworld;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A shard's simulated listening socket. Other shards can register to accept some of the connections. */
final class SimListener implements Listener {

    private final NetworkIo io;
    private final HostPort address;
    private final Acceptor acceptor;
    private final @Nullable TlsConfig tls;
    private final Consumer<SimListener> onClose;
    private final List<SimListener> shares = new ArrayList<>();
    private int next;

    /** A listener of a shard, without TLS if {@code tls} is null. */
    SimListener(NetworkIo io, HostPort address, @Nullable TlsConfig tls, Acceptor acceptor,
            Consumer<SimListener> onClose) {
        this.io = io;
        this.address = address;
        this.tls = tls;
        this.acceptor = acceptor;
        this.onClose = onClose;
    }

    NetworkIo io() {
        return io;
    }

    SimProcess process() {
        return io.process();
    }

    /** The TLS configuration. */
    @Nullable TlsConfig tls() {
        return tls;
    }

    Acceptor acceptor() {
        return acceptor;
    }

    /** Adds another shard. */
    SimListener share(NetworkIo sharing, Acceptor sharingAcceptor) {
        SimListener share = new SimListener(sharing, address, tls, sharingAcceptor, shares::remove);
        shares.add(share);
        return share;
    }

    /** The shard that accepts the next connection. */
    SimListener next() {
        next = (next + 1) % (shares.size() + 1);
        return next == 0 ? this : shares.get(next - 1);
    }

    @Override
    public HostPort boundTo() {
        return address;
    }

    @Override
    public void close() {
        onClose.accept(this);
    }
}
