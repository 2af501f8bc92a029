package dev.seedlog.request;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.CloseReason;
import dev.seedlog.request.memory.MemoryCharge;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.wire.WireMessage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Where a request came from and where its response goes: a client connection on this shard or on another shard. */
public abstract class RequestOrigin {

    @LateInit
    private QuotaLookup quotas;
    private Software software = Software.UNKNOWN;
    private @Nullable Presence presence;

    /**
     * A lightweight handle that tells long-lived state whether a connection is still open. Such state must not refer to
     * the connection itself, because a closed connection's memory is not counted in any budget.
     */
    public static final class Presence {
        private final Set<Runnable> actions = new LinkedHashSet<>(0);
        private boolean isGone;

        /** Whether the connection is closed. */
        public boolean isGone() {
            return isGone;
        }

        /** Adds an action to run when the connection is closed. */
        public void whenGone(Runnable action) {
            actions.add(action);
        }

        /** Removes an action. */
        public void cancel(Runnable action) {
            actions.remove(action);
        }

        /** Notes that the connection was closed. */
        public void end() {
            isGone = true;
            List.copyOf(actions).forEach(Runnable::run);
            actions.clear();
        }
    }

    /**
     * The name and version of the client library, as reported in the ApiVersions request (KIP-511).
     *
     * @param name such as {@code apache-kafka-java}
     * @param version its version
     */
    public record Software(String name, String version) {

        /** The client has not named itself. */
        public static final Software UNKNOWN = new Software("unknown", "unknown");
    }

    /** The same object for all requests of a connection. */
    public final Presence presence() {
        if (presence == null) {
            presence = new Presence();
        }
        return presence;
    }

    /** The client's quotas as last looked up. */
    public final @Nullable QuotaLookup quotas() {
        return quotas;
    }

    /** Keeps the client's quotas for its next request. */
    public final void quotas(QuotaLookup found) {
        quotas = found;
    }

    /** The client library. Only known on the shard of the connection. */
    public final Software software() {
        return software;
    }

    /** Sets the client library. */
    public final void software(Software named) {
        software = named;
    }

    /** The client. Its principal is null before authentication. */
    public abstract ClientInfo client();

    /** Whether the client has authenticated, and may therefore send regular requests. */
    public boolean isAuthenticated() {
        return client().principal() != null;
    }

    /** The SASL authentication state, or null if the connection does not use SASL. */
    public @Nullable SaslAuthenticator authentication() {
        return null;
    }

    /** The address of the client. */
    public final HostPort remote() {
        return client().address();
    }

    /** The listener that the client is connected to. */
    public final String listenerName() {
        return client().listenerName();
    }

    /** Whether the connection is closed. */
    public abstract boolean closed();

    /** Closes the client's connection. Waiting requests are dropped. */
    public abstract void close(CloseReason why);

    /** Closes the client's connection because of an invalid request. */
    public void reject(String why) {
        close(CloseReason.PROTOCOL_ERROR);
    }

    /** Returns the charge for a request's memory. Called at most once for each request. */
    public abstract MemoryCharge openCharge();

    /** The buffers in which another shard received the request, or null if this event loop received the request. */
    public @Nullable Retainable borrowedBuffers() {
        return null;
    }

    /** The most memory that one decoded request or one response may take. */
    public long maxRequestBytes() {
        return Long.MAX_VALUE;
    }

    /** Notes that the client is a node of the cluster. */
    public void markAsNode() {
        // An origin without a memory account has no reserve to use.
    }

    /** Takes back the request that was just read, and reads it again after a time. No later one is read before. */
    public void postpone(RequestContext context, int timeMs) {
        throw new UnsupportedOperationException("only a connection reads requests");
    }

    /** Adds a request to the order of responses. */
    public abstract void begin(RequestContext context);

    /** Sends a response that does not complete the request, unless the response would have to wait. */
    public boolean trySendInterim(RequestContext context, WireMessage response) {
        return false;
    }

    /** A request is complete. */
    public abstract void onResponse(RequestContext context);

    /**
     * Announces a large response that is built in later event loop iterations, so that the same user's next requests
     * can wait for it. May be called once per request.
     */
    public void expectResponse(long estimatedBytes) {
        // A connection limits its own requests in flight.
    }
}
