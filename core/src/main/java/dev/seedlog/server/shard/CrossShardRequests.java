package dev.seedlog.server.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.Clock;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.WorkTime;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.request.memory.ResponseBacklog;
import dev.seedlog.request.memory.ResponseMemory;
import dev.seedlog.request.memory.ResponseRegions;
import dev.seedlog.server.connection.RetainedBuffer;
import dev.seedlog.server.connection.RetainedFrames;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.RequestHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Sends client requests to other shards, and handles the requests that other shards send to this shard. */
public final class CrossShardRequests {

    /** Buffers up to this size go back with the response, so that the other shard is not woken just for them. */
    private static final int MAX_DEFERRED_BYTES = 128 * 1024;

    private final ShardMailbox mailbox;
    private final RequestPipeline own;
    private final Clock clock;
    private final MemoryBudget budget;
    private final ResponseBacklog mailed;
    private final Long2ObjectHashMap<Asked> asked = new Long2ObjectHashMap<>();
    private final List<Long2ObjectHashMap<ForwardedRequest>> served = new ArrayList<>();
    private final List<List<RetainedBuffer>> borrowed = new ArrayList<>();
    @LateInit
    private RetainedFrames retainedFrames;
    private long lastNumber;
    private boolean closed;

    /** A request that another shard handles. */
    private record Asked(RequestContext context, ForwardedRequest.Sender sender) {
    }

    /**
     * @param own handles requests on this shard without routing
     * @param clock measures the time that requests of other shards take here
     * @param budget is charged for the memory that they take here
     */
    public CrossShardRequests(ShardMailbox mailbox, RequestPipeline own, Clock clock, MemoryBudget budget) {
        this.budget = budget;
        this.mailed = new ResponseBacklog(budget);
        this.mailbox = mailbox;
        this.own = own;
        this.clock = clock;
        for (int i = 0; i <= mailbox.controlLoop(); i++) {
            served.add(new Long2ObjectHashMap<>());
            borrowed.add(new ArrayList<>());
        }
    }

    /** Sets the component that retains received frames for other shards. */
    public void setRetainedFrames(RetainedFrames newReservations) {
        retainedFrames = newReservations;
    }

    /** Stops handling requests, because the logs are closed. */
    public void close() {
        closed = true;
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
     * @param sender receives the result in a later event loop iteration
     * @return the number for {@link #abandon}
     */
    long ask(int shard, RequestContext context, WireMessage request, List<RetainedBuffer> retained,
            ForwardedRequest.Sender sender) {
        long number = register(context, sender);
        mailbox.send(shard, new RequestMessage.Part(number, context.client(), context.header(), request, retained));
        return number;
    }

    /** Forwards the frame of a request to another shard. */
    long forward(int shard, RequestContext context, BufferSlice frame, ForwardedRequest.Sender sender) {
        long number = register(context, sender);
        RetainedFrames.RetainedSlice retained = retainedFrames.retain(context.connection(), frame);
        mailbox.send(shard,
                new RequestMessage.Frame(number, context.client(), retained.bytes(), retained.retainedBuffer()));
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
            ForwardedRequest source = ForwardedRequest.of(context, context.client(), sender);
            context.whenAbandoned(source::abandon);
            own.serve(source, header, request);
        } else {
            long number = register(context, sender);
            context.whenAbandoned(() -> abandon(shard, number));
            mailbox.send(shard, new RequestMessage.Part(number, context.client(), header, request, List.of()));
        }
    }

    /** Cancels a request, because the client has disconnected. */
    void abandon(int shard, long number) {
        if (asked.remove(number) != null) {
            mailbox.send(shard, new RequestMessage.Abandon(number));
        }
    }

    /** Handles a part of a request on this shard. */
    ForwardedRequest serveHere(RequestContext context, WireMessage request, ForwardedRequest.Sender sender) {
        ForwardedRequest source = ForwardedRequest.of(context, context.client(), sender);
        own.serve(source, context.header(), request);
        return source;
    }

    private long register(RequestContext context, ForwardedRequest.Sender sender) {
        asked.put(++lastNumber, new Asked(context, sender));
        return lastNumber;
    }

    /** Handles a message. Returns false if it is not about a request. */
    public boolean onMessage(int from, ShardMessage message) {
        if (message instanceof RequestMessage mail) {
            onMail(from, mail);
            return true;
        }
        return false;
    }

    void onMail(int from, RequestMessage mail) {
        if (mail instanceof RequestMessage.Part part) {
            borrowed.get(from).addAll(part.retainedFrames());
            serve(from, part.number(), part.client(), source -> own.serve(source, part.header(), part.request()));
        } else if (mail instanceof RequestMessage.Frame whole) {
            borrowed.get(from).add(whole.retainedBuffer());
            serve(from, whole.number(), whole.client(), source -> own.serve(source, whole.frame().buffer(),
                    whole.frame().offset(), whole.frame().lengthBytes()));
        } else if (mail instanceof RequestMessage.Response response) {
            deliver(asked.remove(response.number()), response);
        } else if (mail instanceof RequestMessage.Disconnect end) {
            Asked request = asked.remove(end.number());
            if (request != null) {
                request.context.resume(() -> request.sender.onDisconnect(end.why()));
            }
        } else if (mail instanceof RequestMessage.Abandon gone) {
            ForwardedRequest source = served.get(from).remove(gone.number());
            if (source != null) {
                source.abandon();
            }
            mailbox.sendWaiting(from);
        } else if (mail instanceof RequestMessage.Returned back) {
            back.retainedFrames().forEach(retainedFrames::returned);
        }
    }

    private static void deliver(@Nullable Asked request, RequestMessage.Response response) {
        if (request == null) {
            ResponseRegions.release(response.response());
        } else {
            request.context.addOtherShard(response.workNanos());
            request.context.resume(() -> request.sender.onResponse(response.response()));
        }
    }

    /** Handles a request of another shard; not after {@link #close}. */
    private void serve(int from, long number, ClientInfo client, Consumer<ForwardedRequest> handler) {
        if (closed) {
            return;
        }
        WorkTime time = new WorkTime(clock);
        ForwardedRequest source = ForwardedRequest.of(budget, client, new ForwardedRequest.Sender() {
            @Override
            public void onResponse(@Nullable WireMessage response) {
                ForwardedRequest done = served.get(from).get(number);
                // The response to a produce is no larger than its request, which is charged.
                if (response instanceof ProduceResponse || mailed.tryAdd(response, done.version())) {
                    served.get(from).remove(number);
                    mailbox.send(from,
                            new RequestMessage.Response(number, response, time.nanos() + done.otherShardsNanos()));
                } else {
                    ResponseRegions.release(response);
                    onDisconnect(CloseReason.OVER_LIMIT);
                }
            }

            @Override
            public void onDisconnect(CloseReason why) {
                served.get(from).remove(number);
                mailbox.send(from, new RequestMessage.Disconnect(number, why));
            }
        });
        served.get(from).put(number, source);
        handler.accept(source);
        time.stop();
        budget.enforce();
    }

    /** Releases other shards' receive buffers, once this event loop iteration's writes have completed. */
    public void endTurn() {
        mailed.clear();
        for (int shard = 0; shard < borrowed.size(); shard++) {
            if (!borrowed.get(shard).isEmpty()) {
                mailbox.sendWithNext(shard, new RequestMessage.Returned(List.copyOf(borrowed.get(shard))));
                if (served.get(shard).isEmpty() || sizeBytes(borrowed.get(shard)) > MAX_DEFERRED_BYTES) {
                    mailbox.sendWaiting(shard);
                }
                borrowed.get(shard).clear();
            }
        }
    }

    private static long sizeBytes(List<RetainedBuffer> buffers) {
        long bytes = 0;
        for (int i = 0; i < buffers.size(); i++) {
            bytes += buffers.get(i).sizeBytes();
        }
        return bytes;
    }
}
