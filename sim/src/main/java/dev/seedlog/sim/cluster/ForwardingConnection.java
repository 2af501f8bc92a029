package dev.seedlog.sim.cluster;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.Connection;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** Base class for connections that inject faults. Passes everything except sending and closing to a socket. */
public abstract class ForwardingConnection implements Connection {

    protected abstract Connection delegate();

    @Override
    public void limitSendBuffer(boolean isLimited) {
        delegate().limitSendBuffer(isLimited);
    }

    @Override
    public long id() {
        return delegate().id();
    }

    @Override
    public HostPort remote() {
        return delegate().remote();
    }

    @Override
    public HostPort local() {
        return delegate().local();
    }

    @Override
    public @Nullable Object tlsSession() {
        return delegate().tlsSession();
    }

    @Override
    public @Nullable String peerName() {
        return delegate().peerName();
    }

    @Override
    public long queuedBytes() {
        return delegate().queuedBytes();
    }

    @Override
    public long memoryBytes() {
        return delegate().memoryBytes();
    }

    @Override
    public void pauseReads() {
        delegate().pauseReads();
    }

    @Override
    public void resumeReads() {
        delegate().resumeReads();
    }

    @Override
    public void limitReads(int maxBytes) {
        delegate().limitReads(maxBytes);
    }

    @Override
    public void receiveInto(MutableDirectBuffer target, int offset, int length) {
        delegate().receiveInto(target, offset, length);
    }
}
