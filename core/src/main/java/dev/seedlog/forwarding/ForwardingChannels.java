package dev.seedlog.forwarding;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A pool of channels for forwarding client requests to the active controller. Responses on a channel arrive in order,
 * so each request gets an idle channel until the pool reaches its maximum size. This keeps a slow request, such as
 * adding a voter, from delaying other requests. One user's requests take at most half of the channels, so that the
 * controller can serve other users first.
 *
 * <p>Concurrent requests may be executed in any order. A client that depends on ordering must wait for each response
 * before sending the next request.
 */
final class ForwardingChannels implements ControllerGateway {

    /** The maximum number of channels. Additional concurrent requests use the least busy channel. */
    static final int MAX_CHANNELS = 8;
    private static final Comparator<ControllerChannel> BY_LOAD =
            Comparator.comparingInt(ControllerChannel::outstanding);

    private final IntFunction<ControllerChannel> factory;
    private final List<ControllerChannel> channels = new ArrayList<>();
    private boolean closed;

    /**
     * @param factory creates a channel by its number
     */
    ForwardingChannels(IntFunction<ControllerChannel> factory) {
        this.factory = factory;
        channels.add(factory.apply(0));
    }

    @Override
    public <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version,
            Q request, long timeoutMs, Reply<A> reply) {
        leastBusy(call.client()).submit(call, version, request, timeoutMs, reply);
    }

    private ControllerChannel leastBusy(@Nullable RequestContext client) {
        if (client != null) {
            String user = client.client().user();
            List<ControllerChannel> own = channels.stream().filter(channel -> channel.hasRequestOf(user)).toList();
            if (own.size() >= MAX_CHANNELS / 2) {
                return Collections.min(own, BY_LOAD);
            }
        }
        ControllerChannel min = Collections.min(channels, BY_LOAD);
        if (!closed && min.outstanding() > 0 && channels.size() < MAX_CHANNELS) {
            min = factory.apply(channels.size());
            channels.add(min);
        }
        return min;
    }

    /** The number of pending requests. */
    int outstanding() {
        return channels.stream().mapToInt(ControllerChannel::outstanding).sum();
    }

    /** Retries pending requests immediately, because the active controller has changed. */
    void locationChanged() {
        List.copyOf(channels).forEach(ControllerChannel::locationChanged);
    }

    /** Closes all channels. */
    void close() {
        closed = true;
        List.copyOf(channels).forEach(ControllerChannel::close);
    }
}
