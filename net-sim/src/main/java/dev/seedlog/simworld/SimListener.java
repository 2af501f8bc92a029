package dev.seedlog.simworld;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A shard's simulated listening socket. Other shards can register to accept some of the connections. */
final class SimListener implements Listener {

    private final NetworkIo io;
    private final HostPort address;
    private final Acceptor acceptor;
    private final @Nullable TlsConfig tls;
    private final Consumer<SimListener> onClose;
    private final List<SimListener> shares = new ArrayList<>();
    private Predicate<Integer> isTarget = shard -> true;
    /** The connections that wait while the listener is on hold; otherwise null. */
    private @Nullable List<Runnable> backlog;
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

    /** Accepts a connection as soon as the listener is not on hold. */
    void afterHold(Runnable accept) {
        if (backlog == null) {
            accept.run();
        } else {
            backlog.add(accept);
        }
    }

    private void endHold() {
        List<Runnable> waiting = backlog == null ? List.of() : backlog;
        backlog = null;
        waiting.forEach(Runnable::run);
    }

    /** The shard that accepts the next connection, or null if the connection must be closed. */
    @Nullable SimListener next() {
        List<SimListener> targets = Stream.concat(Stream.of(this), shares.stream())
                .filter(share -> isTarget.test(share.io.trace().shard())).toList();
        next = (next + 1) % Math.max(1, targets.size());
        return targets.isEmpty() ? null : targets.get(next);
    }

    @Override
    public HostPort boundTo() {
        return address;
    }

    @Override
    public void hold() {
        backlog = backlog == null ? new ArrayList<>() : backlog;
    }

    @Override
    public void distributeTo(List<Integer> shards) {
        isTarget = shards::contains;
        endHold();
    }

    @Override
    public void disconnectAll() {
        io.addOutput(() -> process().disconnectAll(address.port()));
    }

    @Override
    public void close() {
        onClose.accept(this);
        isTarget = shard -> false;
        endHold();
    }
}
