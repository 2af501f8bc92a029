package dev.seedlog.server.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.env.WorkTime;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.ForwardedRequest;
import dev.seedlog.request.RequestLane;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.request.memory.MemoryCharge;
import dev.seedlog.request.memory.ResponseMemory;
import dev.seedlog.request.memory.ResponseRegions;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.pipeline.RequestStage;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ProduceRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles the client requests that shards send to this event loop through {@link CrossShardRequests}.
 *
 * <p>Memory is bounded in both directions without rejecting anything. A request is charged on the sending shard until
 * this event loop returns its memory, so that shard stops reading requests if this event loop falls behind. A large
 * response is charged here until the sending shard has memory for it, and a user's later requests from that shard wait
 * while too many response bytes are in transit. Those requests have not built their responses yet.
 *
 * <p>Produce requests and requests between nodes are handled immediately. Other requests from one user and shard are
 * handled in order, when the {@link RequestScheduler} allows it. No request waits for the memory of this event loop's
 * other requests, so two shards cannot deadlock.
 */
public final class IncomingRequests {
    /** Produce frames up to this size go back with the response, so that the sender is not woken just for them. */
    private static final int MAX_DEFERRED_BYTES = 128 * 1024;
    /** Limits that delay, because the response may wait for a follower while other requests wait for the memory. */
    private static final long MAX_DEFERRED_NANOS = Nanos.ofMillis(100);
    private static final int SMALL_RESPONSE_BYTES = 4 * 1024;
    /** The fraction of the budget for responses to one user on one shard. It fits into that shard's headroom. */
    private static final int USER_WINDOW_PART = 16;
    /** A request that has waited for so long is dropped if its client has disconnected. */
    private static final long STALE_NANOS = Nanos.ofSeconds(1);

    private final ShardMailbox mailbox;
    private final Pipelines pipelines;
    private final Clock clock;
    private final MemoryBudget budget;
    private final RequestScheduler scheduler;
    private final @Nullable MetadataGate gate;
    private final List<Source> sources = new ArrayList<>();
    /** The memory of the large responses that shards have not taken over yet. */
    private long transitBytes;
    private int startedThisTurn;
    private boolean closed;

    /**
     * Handles requests on this event loop, without routing.
     *
     * @param authorized for requests whose request-wide permissions the sending shard has just checked
     * @param authorizing checks those permissions again, for requests that have waited
     */
    public record Pipelines(RequestPipeline authorized, RequestPipeline authorizing) {
        /** Creates both pipelines from a complete table. */
        public static Pipelines of(ApiTable apis, RequestStage authorization, RequestFailures failures) {
            ApiTable checked = new ApiTable();
            checked.addAll(apis.definitions(), apis, authorization);
            return new Pipelines(new RequestPipeline(apis, failures), new RequestPipeline(checked, failures));
        }
    }

    /** @param gate delays the control loop's responses; null on a shard */
    public IncomingRequests(ShardMailbox mailbox, Pipelines pipelines, Clock clock, Timers timers, MemoryBudget budget,
            RequestScheduler scheduler, @Nullable MetadataGate gate) {
        this.mailbox = mailbox;
        this.pipelines = pipelines;
        this.clock = clock;
        this.budget = budget;
        this.scheduler = scheduler;
        this.gate = gate;
        for (int shard = 0; shard < mailbox.count(); shard++) {
            sources.add(new Source(shard, timers));
        }
    }

    /** Stops handling requests, because the logs are closed. */
    public void close() {
        closed = true;
    }

    /** Handles a request, a cancellation or returned memory. Returns false for any other message. */
    public boolean onMessage(int from, ShardMessage message) {
        if (message instanceof RequestMessage.Request request) {
            sources.get(from).accept(request);
        } else if (message instanceof RequestMessage.Abandon abandon) {
            sources.get(from).abandon(abandon);
        } else if (message instanceof RequestMessage.InputEnded ended) {
            sources.get(from).endInput(ended.number());
        } else if (message instanceof RequestMessage.Returned returned) {
            returned.memory().forEach(Retainable::release);
        } else if (message instanceof RequestMessage.Parked parked) {
            parked.memory().forEach(parked.isParked() ? Retainable::park : Retainable::unpark);
        } else {
            return false;
        }
        return true;
    }

    /** The number of requests that this event loop iteration has started. */
    public int startedThisTurn() {
        return startedThisTurn;
    }

    /** Returns memory to the sending shards, once this event loop iteration's writes have completed. */
    public void endTurn() {
        startedThisTurn = 0;
        for (int shard = 0; shard < sources.size(); shard++) {
            sources.get(shard).returnMemory();
        }
    }

    /** A shard that sends requests. */
    private final class Source {
        private final int shard;
        /** The requests without a response, by number. */
        private final Long2ObjectHashMap<Call> calls = new Long2ObjectHashMap<>();
        /** The queues of the users who have waiting requests or responses in transit. */
        private final Map<String, UserQueue> users = new LinkedHashMap<>();
        /** The queues that wait for the shard to take over responses. */
        private final Set<UserQueue> blocked = new LinkedHashSet<>();
        /** The memory to return at the end of this iteration, and the size of its Produce frames. */
        private final List<Retainable> finished = new ArrayList<>();
        private long finishedBytes;
        private boolean mayDeferReturn = true;
        private final Timer deferral;
        private long shardTransitBytes;

        Source(int shard, Timers timers) {
            this.shard = shard;
            this.deferral = timers.create("deferred memory return", () -> mailbox.sendWaiting(shard));
        }

        void accept(RequestMessage.Request request) {
            Call call = new Call(this, request);
            calls.put(request.number(), call);
            if (call.isProduce || request.isOfNode()) {
                call.start();
            } else {
                queueOf(request.client()).add(call);
            }
        }

        UserQueue queueOf(ClientInfo client) {
            return users.computeIfAbsent(client.user(), user -> new UserQueue(this, user));
        }

        void endInput(long number) {
            Call call = calls.get(number);
            if (call != null) {
                call.origin.onInputEnded();
            }
        }

        void abandon(RequestMessage.Abandon message) {
            Call call = calls.remove(message.number());
            if (call != null && call.waiting == null) {
                call.drop();
            }
            finished.add(message.memory());
            mayDeferReturn = false;
        }

        void sendSoon(RequestMessage message) {
            mailbox.sendWithNext(shard, message);
            if (!deferral.armed()) {
                deferral.startIn(MAX_DEFERRED_NANOS);
            }
        }

        void returnMemory() {
            if (!finished.isEmpty()) {
                var returned = new RequestMessage.Returned(List.copyOf(finished));
                if (mayDeferReturn && !calls.isEmpty() && finishedBytes <= MAX_DEFERRED_BYTES) {
                    sendSoon(returned);
                } else {
                    mailbox.send(shard, returned);
                }
                finished.clear();
                finishedBytes = 0;
                mayDeferReturn = true;
            }
        }
    }

    /** One user's waiting requests from one shard. */
    private final class UserQueue implements RequestScheduler.Task {
        private final Source source;
        private final RequestLane lane;
        private final ArrayDeque<Call> calls = new ArrayDeque<>(1);
        private long userTransitBytes;

        UserQueue(Source source, String user) {
            this.source = source;
            this.lane = RequestLane.ofForwarded(user);
        }

        void add(Call call) {
            calls.add(call);
            if (calls.size() == 1 && !scheduler.tryRun(lane, this)) {
                schedule();
            }
        }

        @Override
        public int run() {
            int requestBytes = !calls.isEmpty() && hasResponseMemory() ? calls.remove().start() : 0;
            schedule();
            return requestBytes;
        }

        /** A shard without responses in transit is always served, so that a stalled shard cannot block it. */
        private boolean hasResponseMemory() {
            return userTransitBytes <= budget.limitBytes() / USER_WINDOW_PART
                    && source.shardTransitBytes <= Math.max(0, budget.limitBytes() / 2 - transitBytes);
        }

        void schedule() {
            if (calls.isEmpty()) {
                if (userTransitBytes == 0) {
                    source.users.remove(lane.user(), this);
                }
            } else if (hasResponseMemory()) {
                scheduler.enqueue(lane, this);
            } else {
                source.blocked.add(this);
            }
        }

        void addTransitBytes(long bytes) {
            userTransitBytes += bytes;
            source.shardTransitBytes += bytes;
            transitBytes += bytes;
        }
    }

    /** The memory of a large response, from its creation until the connection's shard takes it over. */
    private static final class ResponseInTransit implements Retainable {
        private final UserQueue queue;
        private final MemoryCharge charge;
        private final long bytes;

        ResponseInTransit(UserQueue queue, MemoryCharge charge, long bytes) {
            this.queue = queue;
            this.charge = charge;
            this.bytes = bytes;
            charge.add(bytes);
        }

        @Override
        public void retain() {
            charge.retain();
            queue.addTransitBytes(bytes);
        }

        @Override
        public void release() {
            charge.release();
            queue.addTransitBytes(-bytes);
            List<UserQueue> blocked = List.copyOf(queue.source.blocked);
            queue.source.blocked.clear();
            blocked.forEach(UserQueue::schedule);
            queue.schedule();
        }

        @Override
        public void park() {
            charge.park();
        }

        @Override
        public void unpark() {
            charge.unpark();
        }
    }

    /** One request. Counts the holders of the sending shard's memory on this event loop. */
    private final class Call implements ForwardedRequest.Sender, Retainable {
        private final Source source;
        private final long number;
        private final long arrivedNanos = clock.nanoTime();
        private final boolean isProduce;
        private final int frameBytes;
        private final List<Retainable> memory;
        private final ForwardedRequest origin;
        /** Null once the request has started. */
        private RequestMessage.@Nullable Request waiting;
        @LateInit
        private WorkTime time;
        private int holders = 1;
        private int parkedHolders;
        /** What the sending shard was last told. */
        private boolean isParked;
        /** Both are set when the response enters the gate. */
        private Runnable leaveGate = () -> {};
        private @Nullable Retainable gatedMemory;
        /** The size of a response that is still being built. It uses the user's window, but delays no other user. */
        private long expectedBytes;

        Call(Source source, RequestMessage.Request request) {
            this.source = source;
            this.number = request.number();
            this.isProduce = request instanceof RequestMessage.Part part && part.request() instanceof ProduceRequest;
            this.frameBytes = request.frameBytes();
            this.memory = request.memory();
            this.origin = ForwardedRequest.of(budget, this, request.client(), this);
            this.waiting = request;
            if (request.isOfNode()) {
                origin.markAsNode();
            }
        }

        /** Handles the request and returns its size. As in Kafka, a client may disconnect right after sending. */
        int start() {
            RequestMessage.Request request = requireNonNull(waiting);
            waiting = null;
            startedThisTurn++;
            boolean isAbandoned = !source.calls.containsKey(number);
            boolean isStale = clock.nanoTime() - arrivedNanos >= STALE_NANOS;
            if (!closed && !(isAbandoned && isStale)) {
                time = new WorkTime(clock);
                serve(request, clock.nanoTime() != arrivedNanos ? pipelines.authorizing() : pipelines.authorized());
                time.stop();
            }
            if (isAbandoned) {
                origin.abandon();
            }
            release();
            budget.enforce();
            return frameBytes;
        }

        private void serve(RequestMessage.Request request, RequestPipeline pipeline) {
            if (request instanceof RequestMessage.Part part) {
                pipeline.serve(origin, part.header(), part.request());
            } else if (request instanceof RequestMessage.Frame whole) {
                pipeline.serve(origin, whole.frame().buffer(), whole.frame().offset(), frameBytes);
            }
        }

        @Override
        public void retain() {
            holders++;
            reportParking();
        }

        @Override
        public void release() {
            holders--;
            reportParking();
            if (holders == 0) {
                source.finished.addAll(memory);
                source.finishedBytes += frameBytes;
                source.mayDeferReturn &= isProduce && source.calls.containsKey(number);
            }
        }

        @Override
        public void park() {
            parkedHolders++;
            reportParking();
        }

        @Override
        public void unpark() {
            parkedHolders--;
            reportParking();
        }

        private void reportParking() {
            if (isParked != (holders > 0 && parkedHolders == holders)) {
                isParked = !isParked;
                source.sendSoon(new RequestMessage.Parked(memory, isParked));
            }
        }

        @Override
        public void onResponseExpected(long estimatedBytes) {
            if (source.calls.containsKey(number)) {
                expectedBytes = estimatedBytes;
                source.queueOf(origin.client()).userTransitBytes += estimatedBytes;
            }
        }

        private void releaseExpectedResponse() {
            if (expectedBytes > 0) {
                UserQueue queue = source.queueOf(origin.client());
                queue.userTransitBytes -= expectedBytes;
                expectedBytes = 0;
                source.blocked.remove(queue);
                queue.schedule();
            }
        }

        @Override
        public void onResponse(@Nullable WireMessage response) {
            if (!source.calls.containsKey(number)) {
                ResponseRegions.release(response);
                return;
            }
            // The response to a Produce request is about as large as the decoded request, which is charged.
            long bytes = isProduce ? 0 : ResponseMemory.of(response, origin.version(), budget.limitBytes());
            Retainable inTransit = null;
            if (bytes > SMALL_RESPONSE_BYTES) {
                inTransit = new ResponseInTransit(source.queueOf(origin.client()), origin.openCharge(), bytes);
                inTransit.retain();
            }
            var message =
                    new RequestMessage.Response(number, response, time.nanos() + origin.otherShardsNanos(), inTransit);
            if (gate == null) {
                send(message);
            } else {
                leaveGate = gate.pass(() -> send(message));
                gatedMemory = inTransit;
            }
        }

        @Override
        public void onDisconnect(CloseReason why) {
            send(new RequestMessage.Disconnect(number, why));
        }

        private void send(RequestMessage result) {
            releaseExpectedResponse();
            source.calls.remove(number);
            mailbox.send(source.shard, result);
        }

        /** Drops a request that has started, or its response if that waits in the gate. */
        void drop() {
            origin.abandon();
            releaseExpectedResponse();
            leaveGate.run();
            if (gatedMemory != null) {
                gatedMemory.release();
            }
        }
    }
}
