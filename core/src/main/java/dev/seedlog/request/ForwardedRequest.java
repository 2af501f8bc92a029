package dev.seedlog.request;

import dev.seedlog.env.CloseReason;
import dev.seedlog.wire.WireMessage;

/** The origin of a request that another shard or node has forwarded. */
public final class ForwardedRequest extends RequestOrigin {

    /** Receives the result, once. */
    public interface Sender {

        /** The response; null if none is sent. The receiver takes over its file regions. */
        void onResponse(WireMessage response);

        /** The client's connection must be closed. */
        void onDisconnect(CloseReason why);
    }

    private final ClientInfo client;
    private final Sender sender;
    private RequestContext context;
    private boolean closed;

    /** Creates the origin of a forwarded request. */
    public ForwardedRequest(ClientInfo client, Sender sender) {
        this.client = client;
        this.sender = sender;
    }

    /** Creates the origin of work for a request on the same shard. An exception of the sender fails that request. */
    public static ForwardedRequest of(RequestContext whole, ClientInfo client, Sender sender) {
        return new ForwardedRequest(client, new Sender() {
            @Override
            public void onResponse(WireMessage response) {
                whole.resume(() -> sender.onResponse(response));
            }

            @Override
            public void onDisconnect(CloseReason why) {
                whole.resume(() -> sender.onDisconnect(why));
            }
        });
    }

    @Override
    public ClientInfo client() {
        return client;
    }

    @Override
    public boolean closed() {
        return closed;
    }

    @Override
    public void close(CloseReason why) {
        if (!closed) {
            closed = true;
            sender.onDisconnect(why);
        }
    }

    /** The time that further shards have worked on the request. */
    public long otherShardsNanos() {
        return context == null ? 0 : context.otherShardsNanos();
    }

    /** Drops the response, because the client has disconnected. */
    public void abandon() {
        if (!closed) {
            closed = true;
            if (context != null && !context.responded()) {
                context.abandon();
            }
        }
    }

    @Override
    public void begin(RequestContext newContext) {
        context = newContext;
    }

    @Override
    public void onResponse(RequestContext done) {
        if (closed) {
            ResponseRegions.release(done.response());
        } else {
            closed = true;
            sender.onResponse(done.response());
        }
    }
}
