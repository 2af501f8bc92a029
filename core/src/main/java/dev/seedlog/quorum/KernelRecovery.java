package dev.seedlog.quorum;

import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.raft.ControlHistory;
import dev.seedlog.raft.ControlRecord;
import dev.seedlog.raft.QuorumState;
import dev.seedlog.raft.RaftIdentity;
import dev.seedlog.raft.RaftKernel;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.message.ControlRecords;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores the Raft kernel of a replica from its log directory: voters, kraft.version, epoch and vote. */
final class KernelRecovery {

    private final ShardEnv env;
    private final LogDirectory directory;
    private final QuorumSettings settings;
    private final RecordReader recordReader;
    private final SnapshotStore snapshots;
    private final PartitionLog log;
    private final QuorumState persisted;

    /** Creates a recovery from a metadata log that is open. */
    KernelRecovery(ShardEnv env, LogDirectory directory, QuorumSettings settings, RecordReader recordReader,
            SnapshotStore snapshots, PartitionLog log) {
        this.env = env;
        this.directory = directory;
        this.settings = settings;
        this.recordReader = recordReader;
        this.snapshots = snapshots;
        this.log = log;
        this.persisted = QuorumStateStore.read(env.disk(), log.directory());
    }

    /** The voter sets and kraft.versions in the latest snapshot and the log after it. */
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

    /** The reason why the replica cannot find its voters; null if it can. */
    @Nullable String problemWith(ControlHistory controls) {
        boolean lost = controls.lastVoters().size() == 0 && settings.contacts().bootstrapServers().isEmpty();
        List<Integer> former = lost ? FormerVoters.ids(env.disk(), directory) : List.of();
        return former.isEmpty() ? null : "controller.quorum.voters is not set, but was when " + directory.path()
                + " was formatted: set it to what the other controllers have; the ids of its voters were " + former;
    }

    /** The kernel in the epoch that the replica knew last. */
    RaftKernel kernel(ControlHistory controls) {
        RaftIdentity identity = new RaftIdentity(settings.clusterId(),
                new ReplicaKey(settings.nodeId(), directory.requireDirectoryId()), settings.endpoints());
        return new RaftKernel(new RaftKernel.Setup(identity, settings.timeouts(),
                new MetadataLogView(log, snapshots), controls, settings.contacts().bootstrapServers()), persisted,
                env.random().fork("raft"));
    }
}
