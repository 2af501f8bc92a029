package dev.seedlog.server.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.request.memory.ResponseMemory;
import dev.seedlog.request.memory.ResponseRegions;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.request.memory.RetainedBytes;
import dev.seedlog.server.connection.RetainedFrames;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.RequestHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Sends this shard's client requests to other event loops, where {@link IncomingRequests} handles them. */
public final class CrossShardRequests {
    /** How long a shortage of memory delays further large responses. Their requests may be holding that memory. */
    private static final long MAX_RESPONSE_DELAY_NANOS = Nanos.ofMillis(500);

    private final ShardMailbox mailbox;
    private final RequestPipeline own;
    private final MemoryBudget budget;
    private final Long2ObjectHashMap<Asked> asked = new Long2ObjectHashMap<>();
    /** The memory of received responses, by sender. Returning it lets the sender build more responses. */
    private final Map<Integer, List<Retainable>> received = new TreeMap<>();
    private final Timer responseDelay;
    @LateInit
    private RetainedFrames retainedFrames;
    private long lastNumber;

    /** A request that another shard handles. */
    private record Asked(RequestContext context, ForwardedRequest.Sender sender) {
    }

    /**
     * @param own handles requests on this shard without routing
     */
    public CrossShardRequests(ShardMailbox mailbox, RequestPipeline own, Timers timers, MemoryBudget budget) {
        this.budget = budget;
        this.mailbox = mailbox;
        this.own = own;
        this.responseDelay = timers.create("delayed responses", this::returnResponseMemory);
    }

    /** Sets the component that retains received frames for other shards. */
    public void setRetainedFrames(RetainedFrames newReservations) {
        retainedFrames = newReservations;
    }

    /** The received frames that other shards use. */
    RetainedFrames retainedFrames() {
        return retainedFrames;
    }

    /** The number of this shard. */
    int self() {
        return mailbox.self();
    }

    int controlLoop() {
        return mailbox.controlLoop();
    }

    /** The number of shards. */
    int shards() {
        return mailbox.count();
    }

    /**
     * Sends a request, or a part of one, to another shard.
     *
     * @param buffers the retained buffers that the request refers to
     * @param sender receives the result in a later event loop iteration
     * @return the number for {@link #abandon}
     */
    long ask(int shard, RequestContext context, WireMessage request, List<Retainable> buffers,
            ForwardedRequest.Sender sender) {
        return sendPart(shard, context, context.header(), request, buffers, sender);
    }

    private long sendPart(int shard, RequestContext context, RequestHeader header, WireMessage request,
            List<Retainable> buffers, ForwardedRequest.Sender sender) {
        long number = register(context, sender);
        // A retained buffer already retains the request's entire charge.
        mailbox.send(shard, new RequestMessage.Part(number, context.client(), context.isOfNode(), header, request,
                context.requestBytes(), buffers.isEmpty() ? List.of(retainCharge(context)) : buffers));
        return number;
    }

    private static Retainable retainCharge(RequestContext context) {
        context.charge().retain();
        return context.charge();
    }

    /** Forwards the frame of a request to another shard. */
    long forward(int shard, RequestContext context, BufferSlice frame, ForwardedRequest.Sender sender) {
        long number = register(context, sender);
        RetainedBytes retained = retainedFrames.retain(context, frame);
        mailbox.send(shard, new RequestMessage.Frame(number, context.client(), context.isOfNode(), retained.bytes(),
                List.of(retained.memory())));
        return number;
    }

    /** Handles a request of another API on the control loop, as a part of a client's request. */
    public void askControlLoop(RequestContext context, Api api, WireMessage request, Consumer<WireMessage> then) {
        askPart(controlLoop(), context,
                context.header().toBuilder().requestApiKey(api.id()).requestApiVersion(api.highestVersion()).build(),
                request, then);
    }

    /** Has any shard handle a decoded request without views, and passes its response to the caller. */
    public void askShard(int shard, RequestContext context, WireMessage request, Consumer<WireMessage> then) {
        askPart(shard, context, context.header(), request, then);
    }

    private void askPart(int shard, RequestContext context, RequestHeader header, WireMessage request,
            Consumer<WireMessage> then) {
        ForwardedRequest.Sender sender = new ForwardedRequest.Sender() {
            @Override
            public void onResponse(@Nullable WireMessage response) {
                then.accept(requireNonNull(response));
            }

            @Override
            public void onDisconnect(CloseReason why) {
                context.disconnect(why);
            }
        };
        context.hold(ResponseMemory.of(request, header.requestApiVersion(), Long.MAX_VALUE));
        if (self() == shard) {
            ForwardedRequest source = localOrigin(context, sender);
            context.whenAbandoned(source::abandon);
            context.whenInputEnds(source::onInputEnded);
            own.serve(source, header, request);
        } else {
            long number = sendPart(shard, context, header, request, List.of(), sender);
            context.whenAbandoned(() -> abandon(shard, number));
            context.whenInputEnds(() -> endInput(shard, number));
        }
    }

    /** Tells the shard that handles a request that the client sends nothing more. */
    void endInput(int shard, long number) {
        mailbox.send(shard, new RequestMessage.InputEnded(number));
    }

    /** Cancels a request, because the client has disconnected. */
    void abandon(int shard, long number) {
        Asked request = asked.remove(number);
        if (request != null) {
            mailbox.send(shard, new RequestMessage.Abandon(number, retainCharge(request.context)));
        }
    }

    /** Handles a part of a request on this shard. */
    ForwardedRequest serveHere(RequestContext context, WireMessage request, ForwardedRequest.Sender sender) {
        ForwardedRequest source = localOrigin(context, sender);
        own.serve(source, context.header(), request);
        return source;
    }

    private static ForwardedRequest localOrigin(RequestContext context, ForwardedRequest.Sender sender) {
        ForwardedRequest origin = ForwardedRequest.of(context, context.client(), sender);
        if (context.isOfNode()) {
            origin.markAsNode();
        }
        return origin;
    }

    private long register(RequestContext context, ForwardedRequest.Sender sender) {
        asked.put(++lastNumber, new Asked(context, sender));
        return lastNumber;
    }

    /** Handles the result of a request. Returns false for any other message. */
    public boolean onMessage(int from, ShardMessage message) {
        if (message instanceof RequestMessage.Response response) {
            deliver(asked.remove(response.number()), response);
            if (response.memory() != null) {
                received.computeIfAbsent(from, any -> new ArrayList<>()).add(response.memory());
            }
        } else if (message instanceof RequestMessage.Disconnect end) {
            Asked request = asked.remove(end.number());
            if (request != null) {
                request.context.resume(() -> request.sender.onDisconnect(end.why()));
            }
        } else {
            return false;
        }
        return true;
    }

    private static void deliver(@Nullable Asked request, RequestMessage.Response response) {
        if (request == null) {
            ResponseRegions.release(response.response());
        } else {
            request.context.addOtherShard(response.workNanos());
            request.context.resume(() -> request.sender.onResponse(response.response()));
        }
    }

    /** Lets the other event loops send more large responses, unless this shard is low on memory. */
    public void endTurn() {
        if (received.isEmpty()) {
            return;
        }
        if (!budget.isShort()) {
            returnResponseMemory();
        } else if (!responseDelay.armed()) {
            responseDelay.startIn(MAX_RESPONSE_DELAY_NANOS);
        }
    }

    private void returnResponseMemory() {
        responseDelay.stop();
        received.forEach((shard, memory) -> mailbox.send(shard, new RequestMessage.Returned(memory)));
        received.clear();
    }
}
