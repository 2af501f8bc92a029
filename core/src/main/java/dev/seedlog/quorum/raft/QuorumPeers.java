package dev.seedlog.quorum.raft;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metric.ConnectionMeter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.TrafficMeter;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.raft.LeaderInfo;
import dev.seedlog.raft.RaftEffect;
import dev.seedlog.raft.RaftInput;
import dev.seedlog.raft.RaftRequest;
import dev.seedlog.raft.RaftResponse;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.frame.ChannelListener;
import dev.seedlog.wire.frame.FrameBuffers;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.frame.PeerConnector;
import dev.seedlog.wire.frame.PeerRequest;
import dev.seedlog.wire.frame.ResponseHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the Raft kernel's requests to other metadata replicas, opening connections on demand.
 *
 * <p>This class also shields the kernel from controllers whose logs contradict this replica's committed metadata. Each
 * fetch on a connection is preceded by a {@link HistoryCheck} probe until the peer, as leader, has passed the check. A
 * peer is also probed if the kernel ignores its claim to be the leader, because the claim contradicts what the kernel
 * knows about the epoch. Once a peer fails the check, no more requests are sent on that connection, so that the peer's
 * epochs cannot disrupt this replica's quorum.
 */
final class QuorumPeers {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumPeers.class);
    private static final int LARGEST_RESPONSE_BYTES = 100 * 1024 * 1024;
    private static final long FIRST_RECONNECT_NANOS = 50_000_000L;
    private static final long LAST_RECONNECT_NANOS = 1_000_000_000L;

    private static final long FRAME_BYTES = 32L * 1024 * 1024;

    private final ShardEnv env;
    private final QuorumSettings settings;
    private final FrameBuffers frames;
    private final PeerConnector connector;
    private final Consumer<RaftInput> kernel;
    private final PeerMessages messages;
    private final Map<Integer, Peer> peers = new TreeMap<>();
    private final ClusterMembership membership;
    private final ConflictingLeaders otherLeaders;
    private final Consumer<Runnable> guard;
    private final ConnectionMeter connections;
    /** The history check for the current kernel, or null while no kernel is running. */
    private @Nullable HistoryCheck history;
    private VoterSet resolvedVoters = VoterSet.EMPTY;

    /** @param guard runs each response handler and handles its failures, since a handler may read the log */
    QuorumPeers(ShardEnv env, QuorumSettings settings, PeerMessages messages, Consumer<RaftInput> kernel,
            ClusterMembership membership, ConflictingLeaders otherLeaders, Consumer<Runnable> guard) {
        this.otherLeaders = otherLeaders;
        this.guard = guard;
        this.membership = membership;
        this.connections = new ConnectionMeter(env.clock()::nanoTime);
        this.env = env;
        this.settings = settings;
        this.frames = new FrameBuffers(FRAME_BYTES, env.timers());
        this.connector = new PeerConnector(env, frames, "raft-client-" + settings.nodeId(), settings::clusterId,
                LARGEST_RESPONSE_BYTES);
        this.kernel = kernel;
        this.messages = messages;
    }

    /** Releases the buffers of the responses received during this event loop iteration. */
    void releaseFrames() {
        frames.endTurn();
    }

    /** Resolves the voters' names when the voter set changes, so that elections also work during a DNS outage. */
    void resolveInAdvance(VoterSet voters) {
        if (voters.equals(resolvedVoters)) {
            return;
        }
        resolvedVoters = voters;
        for (Voter voter : voters.voters()) {
            HostPort address = voter.endpoints().addressOf(settings.listener());
            if (address != null) {
                env.network().findAddresses(address.host(), found -> {});
            }
        }
    }

    /** Starts accepting requests from a newly created kernel. */
    void open(HistoryCheck check) {
        history = check;
    }

    /** Sends a request. The kernel gets the response or the failure as an input. */
    void send(RaftEffect.SendRequest send) {
        HostPort address = send.destination().addressOf(settings.listener());
        Peer peer = peers.computeIfAbsent(send.destinationId(), Peer::new);
        Pending pending = new Pending(peer, send, history);
        if (address == null || history == null || !peer.connect(address)) {
            pending.fail();
        } else {
            pending.begin();
        }
    }

    /**
     * Probes the leader named in a response if the kernel ignores that leader and so will never fetch from it. Returns
     * whether the response names such a leader.
     */
    private boolean probeIfIgnored(RaftResponse response) {
        LeaderInfo leader = null;
        if (response instanceof RaftResponse.Fetch fetch) {
            leader = fetch.leader();
        } else if (response instanceof RaftResponse.Vote vote) {
            leader = vote.leader();
        }
        if (history == null || leader == null || leader.leaderId() == settings.nodeId()
                || !history.isIgnored(leader)) {
            return false;
        }
        Peer peer = peers.computeIfAbsent(leader.leaderId(), Peer::new);
        HostPort address = peer.connected ? peer.address : leader.endpoints().addressOf(settings.listener());
        if (!peer.isProbed && address != null && peer.connect(address)
                && peer.verdict == HistoryCheck.Verdict.UNKNOWN) {
            HistoryCheck.Probe probe = history.probe(leader.epoch());
            if (probe != null) {
                peer.isProbed = true;
                peer.probe(probe, ignored -> peer.isProbed = false, () -> peer.isProbed = false);
            }
        }
        return true;
    }

    /** Returns the address of each disconnected peer, with the reason for the disconnection if known. */
    List<String> unreached() {
        List<String> unreached = new ArrayList<>();
        for (Peer peer : peers.values()) {
            if (!peer.connected && peer.address != null) {
                unreached.add(peer.address + (peer.endedWhy == null ? "" : " (" + peer.endedWhy + ")"));
            }
        }
        return unreached.stream().distinct().toList();
    }

    /** Reports connection metrics. */
    void report(MetricReport report) {
        connections.report(report, MetricName.attribute("kafka.server", "raft-channel-metrics", ""));
    }

    /** Closes all connections. */
    void close() {
        history = null;
        otherLeaders.stop();
        for (Peer peer : peers.values()) {
            if (peer.channel != null) {
                peer.channel.close(CloseReason.DONE);
            }
        }
    }

    /** An outgoing kernel request, together with any history probes that must precede it. */
    private final class Pending {

        private final Peer peer;
        private final RaftEffect.SendRequest send;
        /** The history check of the kernel that sent the request. A replacement kernel must not receive the result. */
        private final @Nullable HistoryCheck check;

        private Pending(Peer peer, RaftEffect.SendRequest send, @Nullable HistoryCheck check) {
            this.peer = peer;
            this.send = send;
            this.check = check;
        }

        void begin() {
            if (peer.verdict == HistoryCheck.Verdict.OTHER) {
                fail();
            } else if (peer.verdict == HistoryCheck.Verdict.UNKNOWN
                    && send.request() instanceof RaftRequest.Fetch fetch) {
                probeOr(fetch.currentLeaderEpoch(), this::sendRequest, response -> onProbed(fetch, response));
            } else if (!peer.connected && send.request() instanceof RaftRequest.EndQuorumEpoch end) {
                // Probe first. Otherwise a restarted leader could end the epoch of a quorum with a conflicting history,
                // and then win the next election with that quorum's votes.
                probeOr(end.leaderEpoch(), this::sendRequest, response -> {
                    if (probeIfIgnored(response)) {
                        fail();
                    } else {
                        sendRequest();
                    }
                });
            } else {
                sendRequest();
            }
        }

        private void probeOr(int epoch, Runnable otherwise, Consumer<RaftResponse> then) {
            HistoryCheck.Probe probe = requireNonNull(check).probe(epoch);
            if (probe == null) {
                otherwise.run();
            } else {
                peer.probe(probe, response -> {
                    if (peer.verdict == HistoryCheck.Verdict.OTHER) {
                        fail();
                    } else {
                        then.accept(response);
                    }
                }, this::fail);
            }
        }

        /**
         * Sends the fetch if the probe succeeded. If the peer rejected the probe, that rejection is delivered as the
         * fetch response. Sending the fetch anyway would bypass the check if the peer became leader in the meantime.
         */
        private void onProbed(RaftRequest.Fetch fetch, RaftResponse response) {
            if (response.error() == ErrorCode.NONE) {
                sendRequest();
            } else if (response instanceof RaftResponse.Fetch rejection && mayLeadLater(fetch, rejection.leader())) {
                // Probe again first: the kernel would adopt the new epoch permanently, even from a conflicting history.
                probeOr(rejection.leader().epoch(), () -> deliver(response), ignored -> deliver(response));
            } else {
                deliver(response);
            }
        }

        /**
         * Returns whether this peer may be the leader of a later epoch. A negative peer id denotes a bootstrap server,
         * whose node id is unknown.
         */
        private boolean mayLeadLater(RaftRequest.Fetch fetch, LeaderInfo leader) {
            return leader.leaderId() >= 0 && leader.epoch() > fetch.currentLeaderEpoch()
                    && (peer.id < 0 || peer.id == leader.leaderId());
        }

        private void sendRequest() {
            peer.call(send.request(), this::deliver, this::fail);
        }

        private void deliver(RaftResponse response) {
            if (response instanceof RaftResponse.Fetch && response.error() == ErrorCode.NONE) {
                otherLeaders.stop();
            }
            probeIfIgnored(response);
            kernel.accept(new RaftInput.ResponseReceived(send.correlationId(), response));
        }

        void fail() {
            if (check == history) {
                kernel.accept(new RaftInput.RequestFailed(send.correlationId()));
            }
        }
    }

    /** Handles the response to one request. */
    private final class Receiver implements ResponseHandler {

        private final Api api;
        private final Peer peer;
        private final HostPort from;
        private final Consumer<RaftResponse> onResponse;
        private final Runnable onLost;

        private Receiver(Api api, Peer peer, Consumer<RaftResponse> onResponse, Runnable onLost) {
            this.api = api;
            this.peer = peer;
            this.from = requireNonNull(peer.address);
            this.onResponse = onResponse;
            this.onLost = onLost;
        }

        @Override
        public void onResponse(WireReader body, short version) {
            RaftResponse response = messages.read(api, body, version);
            // A bootstrap server is not expected to be the leader, or a particular voter.
            if (peer.id >= 0 || response.error() == ErrorCode.INCONSISTENT_CLUSTER_ID) {
                requireNonNull(peer.channel).onResult(response.error());
            }
            membership.onResponse(from, response.error() != ErrorCode.INCONSISTENT_CLUSTER_ID);
            guard.accept(() -> onResponse.accept(response));
        }

        @Override
        public void onUnsupported(String problem) {
            if (api == Api.VOTE) {
                // This error makes the kernel skip the pre-vote (KIP-996).
                guard.accept(() -> onResponse.accept(new RaftResponse.Rejected(ErrorCode.UNSUPPORTED_VERSION)));
            } else {
                onLost.run();
            }
        }

        @Override
        public void onLost(CloseReason why) {
            if (why == CloseReason.WRONG_CLUSTER) {
                membership.onResponse(from, false);
            }
            onLost.run();
        }
    }

    /** The connection to a peer, and its reconnect backoff. */
    private final class Peer implements ChannelListener {
        private final int id;
        private @Nullable HostPort address;
        private @Nullable PeerChannel channel;
        private long backoffNanos;
        private long retryAtNanos = Long.MIN_VALUE;
        private boolean connected;
        /** The result of the probes on the current connection. */
        @LateInit
        private HistoryCheck.Verdict verdict;
        /** Whether a standalone probe is in flight, meaning that no kernel request is waiting for it. */
        private boolean isProbed;
        private @Nullable CloseReason endedWhy;
        /** Whether the last connection was closed by the peer or the network. */
        private boolean ended;

        private Peer(int id) {
            this.id = id;
        }

        /**
         * Connects if necessary.
         *
         * @return true if requests can be sent
         */
        boolean connect(HostPort to) {
            if (channel != null && !channel.closed() && to.equals(address)) {
                return true;
            }
            if (!to.equals(address)) {
                retryAtNanos = Long.MIN_VALUE;
                backoffNanos = 0;
                ended = false;
            }
            if (env.clock().nanoTime() < retryAtNanos) {
                return false;
            }
            if (channel != null && !channel.closed()) {
                channel.close(CloseReason.DONE);
            }
            address = to;
            connected = false;
            verdict = HistoryCheck.Verdict.UNKNOWN;
            channel = connector.connect(id < 0 ? "The controller" : "Controller " + id, id, to, this);
            return true;
        }

        void call(RaftRequest request, Consumer<RaftResponse> onResponse, Runnable onLost) {
            Api api = PeerMessages.api(request);
            // The request times out after controller.quorum.request.timeout.ms.
            if (!requireNonNull(channel).send(PeerRequest.of(api, version -> messages.message(request, version)),
                    settings.timeouts().requestNanos(),
                    new Receiver(api, this, onResponse, onLost))) {
                onLost.run();
            }
        }

        /** Sends a probe. {@code onResponse} is called when {@link #verdict} has the result. */
        void probe(HistoryCheck.Probe probe, Consumer<RaftResponse> onResponse, Runnable onLost) {
            RaftRequest.Fetch asked = probe.request();
            call(asked, response -> {
                verdict = HistoryCheck.evaluate(probe, response);
                if (verdict == HistoryCheck.Verdict.OTHER) {
                    otherLeaders.found(new ConflictingHistoryException("the controller at " + address, "it is the"
                            + " leader in epoch " + asked.currentLeaderEpoch() + " but is missing the record that this"
                            + " node has committed at offset "
                            + asked.fetchOffset()), asked.currentLeaderEpoch() - asked.lastFetchedEpoch());
                }
                onResponse.accept(response);
            }, onLost);
        }

        @Override
        public TrafficMeter traffic() {
            return connections.traffic();
        }

        @Override
        public void onConnected() {
            connections.created();
            connected = true;
            ended = false;
        }

        @Override
        public void onNegotiated() {
            backoffNanos = 0;
        }

        @Override
        public void onClosed(CloseReason why) {
            if (connected) {
                connections.closed();
            }
            LOG.debug("The connection to {} was closed: {}", address, why);
            endedWhy = why;
            backoffNanos = Math.min(LAST_RECONNECT_NANOS, Math.max(FIRST_RECONNECT_NANOS, 2 * backoffNanos));
            retryAtNanos = env.clock().nanoTime() + backoffNanos;
            ended |= connected && (why == CloseReason.RESET || why == CloseReason.PEER_CLOSED);
            connected = false;
            if (ended && why == CloseReason.REFUSED) {
                env.probes().hit("quorum.peer.refuses");
                kernel.accept(new RaftInput.PeerRefuses(id));
            }
        }
    }
}
