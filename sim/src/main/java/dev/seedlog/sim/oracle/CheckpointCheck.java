package dev.seedlog.sim.oracle;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.cluster.CheckpointFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that brokers keep checkpointing their high watermarks. Recovery needs the checkpoints to notice lost records,
 * but the other checks would miss a stale checkpoint as long as another replica has those records.
 */
final class CheckpointCheck {

    private static final int MAX_WAIT_SECONDS = 30;

    private final SimWorld world;
    private final Recorder recorder;
    private final Map<ServerNode, Map<TopicPartition, Long>> highWatermarks = new HashMap<>();
    private boolean haveFaultsEnded;

    CheckpointCheck(SimWorld world, Recorder recorder) {
        this.world = world;
        this.recorder = recorder;
    }

    void onHighWatermark(ServerNode server, TopicPartition partition, long offset) {
        if (!haveFaultsEnded) {
            highWatermarks.computeIfAbsent(server, unseen -> new LinkedHashMap<>()).put(partition, offset);
        }
    }

    /** Later high watermarks are ignored, so that the check rarely has to wait for a checkpoint. */
    void onFaultsEnded() {
        haveFaultsEnded = true;
    }

    /** Requires a broker that has recovered. */
    void check(ServerNode server) {
        highWatermarks.getOrDefault(server, Map.of()).forEach((partition, offset) -> await(server, partition, offset));
    }

    private void await(ServerNode server, TopicPartition partition, long highWatermark) {
        // A truncated log may not reach the old high watermark in time, so expect only its current end offset.
        long expected = Math.min(highWatermark, endOffset(server, partition));
        for (int seconds = 0; isStale(server, partition, expected); seconds++) {
            if (seconds == MAX_WAIT_SECONDS) {
                recorder.broken(ClusterOracle.NO_PROGRESS, Scope.of(partition), server.node()
                        + " does not checkpoint the high watermark " + expected + " of " + partition);
                return;
            }
            world.runFor(Nanos.ofSeconds(1));
        }
    }

    private static boolean isStale(ServerNode server, TopicPartition partition, long highWatermark) {
        String directory = server.directoryOf(partition);
        if (directory == null) {
            return false;
        }
        SimDisk disk = server.node().disk();
        long checkpoint = CheckpointFiles.offset(disk, directory, LogFileNames.HIGH_WATERMARKS, partition);
        // The log may be shorter now, after an unclean election or because the topic was recreated. It may also have
        // skipped ahead, and then has no record that the checkpoint should cover.
        return checkpoint < highWatermark && ReplicaLog.sizeFrom(disk, directory, 0) > 0
                && checkpoint < endOffset(server, partition);
    }

    /** Returns 0 if the broker has no log for the partition. */
    private static long endOffset(ServerNode server, TopicPartition partition) {
        String directory = server.directoryOf(partition);
        return directory == null ? 0 : ReplicaLog.read(server.node().disk(), directory, Long.MAX_VALUE).endOffset();
    }
}
