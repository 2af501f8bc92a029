package dev.seedlog.raft;

import dev.seedlog.base.LateInit;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the in-flight Raft requests, at most one per peer, with their timeouts and retry backoffs. A role change
 * discards all in-flight requests, so every accepted response belongs to a request sent in the current role.
 */
final class PeerRequests {

    /**
     * Caps the retry backoff, at 320 ms with the default settings. That is short compared with an election, but keeps
     * the request rate low while no voter knows a leader.
     */
    private static final int MAX_DOUBLINGS = 4;

    private static final class Peer {
        private long correlationId = -1;
        @LateInit
        private RaftRequest request;
        private long readyAtNanos;
        private boolean backsOff;
        private int doublings;
    }

    /** A request whose response has arrived. */
    record Responded(int peerId, RaftRequest request) {
    }

    private final RaftTimeouts timeouts;
    private final EffectQueue out;
    private final TreeMap<Integer, Peer> peers = new TreeMap<>();
    private long lastCorrelationId;

    PeerRequests(RaftTimeouts timeouts, EffectQueue out) {
        this.timeouts = timeouts;
        this.out = out;
    }

    /** Whether a request can be sent: none is in flight or it has timed out, and the backoff is over. */
    boolean isReady(int peerId, long now) {
        Peer peer = peers.get(peerId);
        return peer == null || peer.readyAtNanos <= now;
    }

    /** The time of the next request to a peer; {@code now} or earlier if it can be sent immediately. */
    long readyAt(int peerId, long now) {
        Peer peer = peers.get(peerId);
        return peer == null ? now : peer.readyAtNanos;
    }

    /** Whether the last request to a peer has timed out. */
    boolean hasTimedOut(int peerId, long now) {
        Peer peer = peers.get(peerId);
        return peer != null && peer.correlationId >= 0 && peer.readyAtNanos <= now;
    }

    /** Whether no request is in flight. */
    boolean isIdle(long now) {
        return busyUntil(now) <= now;
    }

    /** The time when the last request in flight times out; {@code now} if there is none. */
    long busyUntil(long now) {
        long until = now;
        for (Peer peer : peers.values()) {
            if (peer.correlationId >= 0) {
                until = Math.max(until, peer.readyAtNanos);
            }
        }
        return until;
    }

    void send(int peerId, Endpoints endpoints, RaftRequest request, long now) {
        Peer peer = peers.computeIfAbsent(peerId, id -> new Peer());
        peer.correlationId = ++lastCorrelationId;
        peer.request = request;
        peer.readyAtNanos = now + timeouts.requestNanos();
        peer.doublings = peer.backsOff ? Math.min(peer.doublings + 1, MAX_DOUBLINGS) : 0;
        peer.backsOff = false;
        out.add(new RaftEffect.SendRequest(peerId, endpoints, peer.correlationId, request));
    }

    /** Completes the in-flight request with this correlation id and returns it; null if it is no longer tracked. */
    @Nullable Responded responded(long correlationId) {
        for (Map.Entry<Integer, Peer> entry : peers.entrySet()) {
            Peer peer = entry.getValue();
            if (peer.correlationId == correlationId) {
                peer.correlationId = -1;
                peer.readyAtNanos = Long.MIN_VALUE;
                return new Responded(entry.getKey(), peer.request);
            }
        }
        return null;
    }

    /** Starts the backoff of a peer. It doubles with each failure in a row. */
    void backOff(int peerId, long now) {
        Peer peer = peers.computeIfAbsent(peerId, id -> new Peer());
        if (peer.correlationId < 0) {
            // The pause starts at controller.quorum.retry.backoff.ms and doubles.
            peer.readyAtNanos = now + (timeouts.retryBackoffNanos() << peer.doublings);
            peer.backsOff = true;
        }
    }

    void forgetAll() {
        peers.clear();
    }
}
