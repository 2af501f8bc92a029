package dev.seedlog.quorum;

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
 * Recovers the static voters of a replica after {@code controller.quorum.voters} was removed from its configuration.
 * With static voters, only {@code quorum-state} contains them.
 */
final class FormerVoters {

    private static final Logger LOG = LoggerFactory.getLogger(FormerVoters.class);

    private FormerVoters() {
    }

    /**
     * The static voters in {@code quorum-state}; empty with dynamic voters and for a new replica.
     *
     * @throws CorruptFileException if the file is invalid
     */
    static List<Integer> ids(Disk disk, LogDirectory directory) {
        String path = QuorumOpening.path(directory) + "/" + QuorumStateFile.NAME;
        byte[] state = SmallFiles.read(disk, path, QuorumStateFile.MAX_SIZE_BYTES);
        try {
            return state == null ? List.of() : QuorumStateFile.fixedVoters(state);
        } catch (JsonException e) {
            throw new CorruptFileException(path, String.valueOf(e.getMessage()));
        }
    }

    /** The voters of a replica whose configuration has none. If it was the only voter, it still is. */
    static VoterSet restored(Disk disk, LogDirectory directory, QuorumSettings settings) {
        if (settings.staticVoters().size() > 0 || !ids(disk, directory).equals(List.of(settings.nodeId()))) {
            return settings.staticVoters();
        }
        LOG.warn("controller.quorum.voters is not set, but was when {} was formatted; node {} remains the only"
                + " voter", directory.path(), settings.nodeId());
        return new VoterSet(List.of(Voter.of(ReplicaKey.of(settings.nodeId()), settings.endpoints())));
    }
}
