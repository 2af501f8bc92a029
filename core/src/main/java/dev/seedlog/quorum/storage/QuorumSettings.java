package dev.seedlog.quorum.storage;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.QuorumVoter;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.quorum.snapshot.SnapshotPolicy;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.RaftTimeouts;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The quorum settings of a node.
 *
 * @param clusterId the cluster id
 * @param nodeId the node id
 * @param endpoints the addresses of this node's controller listeners; empty on a broker-only node
 * @param listener the listener for connections between quorum members
 * @param contacts the static voters or the bootstrap servers
 * @param timeouts the Raft timeouts
 * @param log the metadata log's segment settings
 * @param snapshots when to write and delete snapshots
 */
public record QuorumSettings(String clusterId, int nodeId, Endpoints endpoints, String listener, Contacts contacts,
        RaftTimeouts timeouts, LogConfig log, SnapshotPolicy snapshots) {

    private static final long NANOS_PER_MS = 1_000_000L;
    /** The maximum fetch wait. Kafka waits half as long, which doubles an idle quorum's requests for no benefit. */
    private static final int FETCH_MAX_WAIT_MS = 1_000;

    /**
     * The initially known members of the quorum.
     *
     * @param staticVoters {@code controller.quorum.voters}; empty with dynamic voters
     * @param bootstrapServers {@code controller.quorum.bootstrap.servers}, to find the leader while no voter is known
     * @param isStandalone whether neither of them is set
     */
    public record Contacts(VoterSet staticVoters, List<Endpoints> bootstrapServers, boolean isStandalone) {

        /** Copies the list. */
        public Contacts {
            bootstrapServers = List.copyOf(bootstrapServers);
        }
    }

    /** {@code controller.quorum.voters}; empty with dynamic voters. */
    public VoterSet staticVoters() {
        return contacts.staticVoters();
    }

    /**
     * Builds the quorum settings from a node's configuration.
     *
     * @param endpoints the addresses of this node's controller listeners, with their bound ports
     */
    public static QuorumSettings of(NodeConfig node, String clusterId, Endpoints endpoints) {
        Config config = node.config();
        String listener = node.controllerListenerNames().get(0);
        List<Voter> voters = new ArrayList<>();
        for (QuorumVoter voter : node.voters()) {
            voters.add(Voter.of(ReplicaKey.of(voter.id()), Endpoints.of(listener, voter.endpoint())));
        }
        int fetchTimeoutMs = config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS);
        int requestTimeoutMs = config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS);
        RaftTimeouts timeouts = new RaftTimeouts(
                positiveNanos(config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS)),
                positiveNanos(fetchTimeoutMs),
                config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS) * NANOS_PER_MS,
                positiveNanos(requestTimeoutMs),
                positiveNanos(config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_RETRY_BACKOFF_MS)),
                // Wait for at most half the timeout, leaving the other half for the response to arrive.
                Math.min(FETCH_MAX_WAIT_MS, Math.min(fetchTimeoutMs, requestTimeoutMs) / 2),
                config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_FETCH_MAX_BYTES),
                config.getInt(BrokerConfigKeys.CONTROLLER_QUORUM_FETCH_SNAPSHOT_MAX_BYTES));
        // The log rolls by metadata.log.segment.bytes and metadata.log.segment.ms. Only snapshots delete segments.
        LogConfig log = LogConfig.DEFAULT
                .withSegmentBytes(config.getInt(BrokerConfigKeys.METADATA_LOG_SEGMENT_BYTES))
                .withSegmentMs(config.getLong(BrokerConfigKeys.METADATA_LOG_SEGMENT_MS))
                .withRetention(-1, -1)
                .withCleanupPolicy(false, false);
        return new QuorumSettings(clusterId, node.nodeId(), endpoints, listener,
                new Contacts(new VoterSet(voters), bootstrapServers(node, endpoints, listener),
                        isStandalone(node)),
                timeouts, log, SnapshotPolicy.of(config));
    }

    /**
     * Returns whether neither voters nor bootstrap servers are configured, which is only allowed on a controller. Such
     * a node bootstraps its own cluster, and no other node can join that cluster.
     */
    public static boolean isStandalone(NodeConfig node) {
        return node.voters().isEmpty() && node.bootstrapControllers().isEmpty();
    }

    /** The bootstrap servers without this node itself. */
    private static List<Endpoints> bootstrapServers(NodeConfig node, Endpoints own, String listener) {
        List<Endpoints> servers = new ArrayList<>();
        for (HostPort at : node.bootstrapControllers()) {
            if (own.all().stream().noneMatch(endpoint -> endpoint.address().equals(at))) {
                servers.add(Endpoints.of(listener, at));
            }
        }
        return servers;
    }

    private static long positiveNanos(long milliseconds) {
        return Math.max(1, milliseconds) * NANOS_PER_MS;
    }
}
