package dev.seedlog.sim.workload.security;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.RequestChannel;
import dev.seedlog.wire.frame.ResponseHandler;
import java.util.function.Consumer;

/**
 * Sends admin calls over a single connection, so that they all reach the same broker process. Calls are not retried.
 */
final class BrokerCalls implements ChannelListener {

    private static final int LARGEST_RESPONSE_BYTES = 1_000_000;
    private static final long TIMEOUT_NANOS = Nanos.ofSeconds(10);

    private final RequestChannel channel;
    private final Consumer<CloseReason> closed;

    /**
     * Opens the connection.
     *
     * @param closed called once when the connection is closed or could not be established
     */
    BrokerCalls(ShardEnv env, FrameBuffers buffers, HostPort broker, Consumer<CloseReason> closed) {
        this.closed = closed;
        this.channel = new RequestChannel(env, buffers, broker, "calls", LARGEST_RESPONSE_BYTES, this);
    }

    /** Starts a call. {@code then} gets the response; without one, the connection is closed. */
    <T> void call(AdminCall<T> call, Consumer<AdminCall.Response<T>> then) {
        short version = version(call.api());
        if (!channel.send(call.api(), version, call.request(version), TIMEOUT_NANOS, new ResponseHandler() {
            @Override
            public void onResponse(WireReader body, short responded) {
                then.accept(call.read(body, responded));
            }

            @Override
            public void onLost(CloseReason why) {
                // The channel closes, too.
            }
        })) {
            close();
        }
    }

    /** The newest version with the names of topics, and with a single group. */
    private static short version(Api api) {
        return switch (api) {
            case PRODUCE, FETCH -> 12;
            case OFFSET_COMMIT -> 9;
            case OFFSET_FETCH -> 7;
            default -> api.highestVersion();
        };
    }

    /** Closes the connection. */
    void close() {
        channel.close(CloseReason.DONE);
    }

    @Override
    public void onConnected() {
        // The first request is already queued.
    }

    @Override
    public void onClosed(CloseReason why) {
        closed.accept(why);
    }
}
