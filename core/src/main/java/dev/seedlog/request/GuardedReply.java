package dev.seedlog.request;

import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.Requester;
import dev.seedlog.request.memory.ResponseMemory;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a command that a client request has submitted. It lets go of the request when the client disconnects,
 * but still names the user, because the steps of some requests continue.
 */
final class GuardedReply<A> implements Reply<A>, Requester {

    private final Continuation<Reply<A>> continuation;
    private final ClientInfo client;
    private final boolean isOfNode;
    private final short version;
    private final long maxRequestBytes;

    GuardedReply(RequestContext context, Reply<A> reply) {
        continuation = new Continuation<>(context, reply);
        client = context.client();
        isOfNode = context.isOfNode();
        version = context.version();
        maxRequestBytes = context.connection().maxRequestBytes();
    }

    @Override
    public void respond(A response) {
        continuation.resume(reply -> reply.respond(response));
    }

    @Override
    public void reject(Rejection rejection) {
        continuation.resume(reply -> reply.reject(rejection));
    }

    @Override
    public void whenAbandoned(Runnable action) {
        continuation.whenAbandoned(action);
    }

    @Override
    public Requester requester() {
        return this;
    }

    /** A node does not share a limit with the clients that have the same principal. */
    @Override
    public String user() {
        return isOfNode ? "node " + client.user() : client.user();
    }

    /** Half of the memory budget, which is also the most that a single request may hold. */
    @Override
    public long maxWaitingBytes() {
        return 2 * Math.min(maxRequestBytes, Long.MAX_VALUE / 2);
    }

    @Override
    public boolean holdsTooMuch() {
        RequestContext context = continuation.context();
        return context != null && context.holdsTooMuch();
    }

    @Override
    public long charge(@Nullable Object result) {
        long bytes = ResponseMemory.ofResult(result, version);
        RequestContext context = continuation.context();
        if (context != null && bytes > 0) {
            context.holdLarge(bytes);
        }
        return bytes;
    }
}
