package dev.seedlog.quorum.storage;

import dev.seedlog.base.json.JsonException;
import dev.seedlog.env.Disk;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the static voter set that was in use before {@code controller.quorum.voters} was changed or removed. Static
 * voters are not stored in the metadata log, so the {@code quorum-state} file is the only record of them.
 */
public final class FormerVoters {

    private static final Logger LOG = LoggerFactory.getLogger(FormerVoters.class);

    private FormerVoters() {
    }

    /**
     * Returns the static voter ids in {@code quorum-state}. The list is empty for a dynamic quorum or a new replica.
     *
     * @throws CorruptFileException if the file is invalid
     */
    public static List<Integer> ids(Disk disk, LogDirectory directory) {
        String path = MetadataLogOpener.path(directory) + "/" + QuorumStateFile.NAME;
        byte[] state = SmallFiles.read(disk, path, QuorumStateFile.MAX_SIZE_BYTES);
        try {
            return state == null ? List.of() : QuorumStateFile.fixedVoters(state);
        } catch (JsonException e) {
            throw new CorruptFileException(path, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the configured static voters. If none are configured but this node used to be the only static voter, it
     * remains the only voter.
     */
    public static VoterSet restored(Disk disk, LogDirectory directory, QuorumSettings settings) {
        if (settings.staticVoters().size() > 0 || !ids(disk, directory).equals(List.of(settings.nodeId()))) {
            return settings.staticVoters();
        }
        LOG.warn("controller.quorum.voters is not set, but was set when {} was formatted; node {} remains the only"
                + " voter", directory.path(), settings.nodeId());
        return onlyLocal(settings);
    }

    /** Returns whether this node used to be the only voter and the configuration now lists additional voters. */
    public static boolean wasSoleVoter(Disk disk, LogDirectory directory, QuorumSettings settings) {
        VoterSet voters = settings.staticVoters();
        boolean hasGrown = voters.size() > 1 && voters.voter(settings.nodeId()) != null
                && ids(disk, directory).equals(List.of(settings.nodeId()));
        if (hasGrown) {
            LOG.info("Node {} was the only voter, but controller.quorum.voters now lists {} voters. All added voters"
                    + " with empty directories must be running before this node can become the leader",
                    settings.nodeId(), voters.size());
        }
        return hasGrown;
    }

    /** The voter set that consists of this node. */
    public static VoterSet onlyLocal(QuorumSettings settings) {
        return new VoterSet(List.of(Voter.of(ReplicaKey.of(settings.nodeId()), settings.endpoints())));
    }
}
