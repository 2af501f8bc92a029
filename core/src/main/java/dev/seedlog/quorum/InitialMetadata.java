package dev.seedlog.quorum;

import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.ClusterFeatures;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ScramCredentialText;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a newly formatted metadata directory.
 *
 * @param voters the first dynamic voters; empty if the voters are static, or if this node joins a running quorum
 * @param isProvisional whether this static voter may have lost its disk, and asks the other voters before it votes
 * @param records the first records of the cluster
 */
public record InitialMetadata(VoterSet voters, boolean isProvisional, List<MetadataRecord> records) {

    /** Copies the records. */
    public InitialMetadata {
        records = List.copyOf(records);
    }

    /** The content with which a controller formats an empty directory when it starts; null if it must not. */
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
     * The records of {@code seedlog.format.scram.credentials}.
     *
     * @param random makes the salts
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

    /** Whether a voter is configured as a cluster of one node, so that waiting for other nodes would be in vain. */
    private static boolean isWholeCluster(NodeConfig node) {
        return MetadataBootstrap.isSoleVoter(node) && node.has(ProcessRole.BROKER)
                && node.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR) == 1;
    }

    /** The content for the only voter of a new cluster. A static voter is in the configuration instead. */
    public static InitialMetadata ofSoleVoter(QuorumSettings settings, Uuid directoryId, List<MetadataRecord> records) {
        Voter self = Voter.of(new ReplicaKey(settings.nodeId(), directoryId), settings.endpoints());
        return new InitialMetadata(settings.staticVoters().size() == 0 ? new VoterSet(List.of(self)) : VoterSet.EMPTY,
                false, records);
    }
}
