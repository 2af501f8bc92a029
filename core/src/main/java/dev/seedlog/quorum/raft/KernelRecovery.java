package dev.seedlog.quorum.raft;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.quorum.snapshot.SnapshotStore;
import dev.seedlog.quorum.storage.FormerVoters;
import dev.seedlog.quorum.storage.MetadataLogReader;
import dev.seedlog.quorum.storage.MetadataLogView;
import dev.seedlog.quorum.storage.MetadataRepair;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.quorum.storage.QuorumStateStore;
import dev.seedlog.raft.ControlHistory;
import dev.seedlog.raft.ControlRecord;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.QuorumState;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.RaftIdentity;
import dev.seedlog.raft.RaftKernel;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.message.ControlRecords;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores the persistent Raft state from disk: the voters, kraft.version, epoch and vote. */
final class KernelRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(KernelRecovery.class);

    private final ShardEnv env;
    private final LogDirectory directory;
    private final QuorumSettings settings;
    private final RecordReader recordReader;
    private final SnapshotStore snapshots;
    private final PartitionLog log;
    private final QuorumState persisted;

    /** Reads the persisted epoch and vote. The metadata log must already be open. */
    KernelRecovery(ShardEnv env, LogDirectory directory, QuorumSettings settings, RecordReader recordReader,
            SnapshotStore snapshots, PartitionLog log) {
        this.env = env;
        this.directory = directory;
        this.settings = settings;
        this.recordReader = recordReader;
        this.snapshots = snapshots;
        this.log = log;
        this.persisted = readState();
    }

    /**
     * Reads the epoch and vote. A broker-only node never votes, so it can ignore a corrupt {@code quorum-state} file.
     *
     * @throws CorruptFileException if a controller's file is corrupt, or the log contains a later epoch than the file
     */
    private QuorumState readState() {
        QuorumState state;
        try {
            state = QuorumStateStore.read(env.disk(), log.directory());
        } catch (CorruptFileException e) {
            if (!settings.endpoints().equals(Endpoints.NONE)) {
                throw e;
            }
            LOG.warn("{}; ignoring the file, because this node is not a controller", e.getMessage());
            return QuorumState.INITIAL;
        }
        int lastEpoch = log.leaderEpochs().latestEpoch();
        if (!state.equals(QuorumState.INITIAL) && lastEpoch > state.epoch()) {
            throw new CorruptFileException(log.directory(), "its last batch has the epoch " + lastEpoch + ", but "
                    + QuorumStateFile.NAME + " has " + state.epoch());
        }
        return state;
    }

    /** Reads the voter sets and kraft.version levels from the latest snapshot and the log that follows it. */
    ControlHistory controls(MetadataLogReader reader) {
        ControlHistory controls = new ControlHistory(FormerVoters.restored(env.disk(), directory, settings));
        MetadataRepair.formerControls(env.disk(), recordReader, log.directory())
                .forEach(control -> controls.add(control.at(-1)));
        SnapshotId latest = snapshots.latest();
        long from = log.logStartOffset();
        if (latest.isPresent()) {
            new SnapshotReader(env.disk(), recordReader).readControls(snapshots.path(latest)).controls()
                    .forEach(control -> controls.add(control.at(latest.endOffset() - 1)));
            from = Math.max(from, latest.endOffset());
        }
        List<ControlRecord> found = new ArrayList<>();
        reader.readTo(from, log.logEndOffset(), batch -> {
            if (batch.isControl()) {
                ControlRecords.collect(recordReader, batch, found);
            }
        });
        found.forEach(controls::add);
        return controls;
    }

    /** Returns an error message if the replica has no way to locate the voters, or null otherwise. */
    @Nullable String problemWith(ControlHistory controls) {
        boolean lost = controls.lastVoters().size() == 0 && settings.contacts().bootstrapServers().isEmpty();
        List<Integer> former = lost ? FormerVoters.ids(env.disk(), directory) : List.of();
        return former.isEmpty() ? null : "controller.quorum.voters is not set, but was set when " + directory.path()
                + " was formatted: set it to the same value as on the other controllers; the voter ids were " + former;
    }

    /** Creates the kernel, starting in the last epoch that the replica knew. */
    RaftKernel kernel(ControlHistory controls) {
        RaftIdentity identity = new RaftIdentity(settings.clusterId(),
                new ReplicaKey(settings.nodeId(), directory.requireDirectoryId()), settings.endpoints());
        return new RaftKernel(new RaftKernel.Setup(identity, settings.timeouts(),
                new MetadataLogView(log, snapshots), controls, settings.contacts().bootstrapServers()), persisted,
                env.random().fork("raft"));
    }
}
