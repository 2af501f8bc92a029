package dev.seedlog.env;

import org.agrona.DirectBuffer;

/** Base class for handlers that intercept some of a connection's events, and pass the rest to another handler. */
public abstract class ForwardingConnectionHandler implements ConnectionHandler {

    private final ConnectionHandler delegate;

    protected ForwardingConnectionHandler(ConnectionHandler delegate) {
        this.delegate = delegate;
    }

    @Override
    public void onConnected() {
        delegate.onConnected();
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        delegate.onBytes(buffer, offset, length);
    }

    @Override
    public void onWritable() {
        delegate.onWritable();
    }

    @Override
    public void onRejected(String reason) {
        delegate.onRejected(reason);
    }

    @Override
    public boolean onInputEnded() {
        return delegate.onInputEnded();
    }

    @Override
    public void onClosed(CloseReason why) {
        delegate.onClosed(why);
    }
}
