package dev.seedlog.quorum.storage;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a newly formatted metadata directory.
 *
 * @param voters the initial dynamic voters; empty if the voters are static or this node joins a running quorum
 * @param isProvisional whether this static voter may have lost its disk, and so must query the other voters before it
 *     votes
 * @param records the cluster's bootstrap records
 */
public record InitialMetadata(VoterSet voters, boolean isProvisional, List<MetadataRecord> records) {

    /** Copies the records. */
    public InitialMetadata {
        records = List.copyOf(records);
    }

    /**
     * Returns the contents to write when a controller starts with an empty metadata directory, or null if the
     * controller must not format the directory automatically.
     */
    public static @Nullable InitialMetadata atStart(NodeConfig node, QuorumSettings settings, Uuid directoryId,
            List<MetadataRecord> credentials) {
        List<MetadataRecord> records = new ArrayList<>(BootstrapRecords.checkpoint(ClusterFeatures.LATEST));
        records.addAll(credentials);
        if (node.clusterId().isPresent() && !node.voters().isEmpty() && !isWholeCluster(node)) {
            return new InitialMetadata(VoterSet.EMPTY, true, records);
        }
        return MetadataBootstrap.isSoleVoter(node) ? ofSoleVoter(settings, directoryId, records) : null;
    }

    /**
     * Parses {@code seedlog.format.scram.credentials} into metadata records.
     *
     * @param random generates the salts
     * @throws ConfigException if a credential is malformed
     */
    public static List<MetadataRecord> credentials(NodeConfig node, RandomSource random) {
        ConfigKey key = BrokerConfigKeys.SEEDLOG_FORMAT_SCRAM_CREDENTIALS;
        String text = node.config().getString(key);
        try {
            return text == null || text.isBlank() ? List.of() : Stream.of(text.strip().split("(?<=])\\s+(?=SCRAM-)"))
                    .map(credential -> ScramCredentialText.parse(credential, random)).toList();
        } catch (IllegalArgumentException e) {
            throw node.config().invalid(key, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns whether the configuration describes a single-node cluster, which has no other nodes to wait for. Such a
     * node does not ask for several replicas of its internal topics.
     */
    private static boolean isWholeCluster(NodeConfig node) {
        return MetadataBootstrap.isSoleVoter(node) && node.has(ProcessRole.BROKER)
                && node.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR) <= 1;
    }

    /**
     * Returns the contents for the only voter of a new cluster. The voter set is left empty for a static voter, because
     * static voters come from the configuration.
     */
    public static InitialMetadata ofSoleVoter(QuorumSettings settings, Uuid directoryId, List<MetadataRecord> records) {
        Voter self = Voter.of(new ReplicaKey(settings.nodeId(), directoryId), settings.endpoints());
        return new InitialMetadata(settings.staticVoters().size() == 0 ? new VoterSet(List.of(self)) : VoterSet.EMPTY,
                false, records);
    }
}
