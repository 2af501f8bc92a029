package dev.seedlog.sim.fault;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.message.MetadataPartition;
import dev.seedlog.replica.DirectoryMoveState;
import dev.seedlog.sim.plan.Target;
import dev.seedlog.sim.plan.Window;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.simworld.engine.WorldObserver;
import java.util.Map;

/**
 * Monitors disk writes and node events to detect when a node enters a {@link Window}: a short interval in which a state
 * change is not yet durable or committed.
 */
final class WindowDetector implements IoObserver, WorldObserver {

    private static final Map<String, Window> APPENDS = Map.of(InternalTopics.CONSUMER_OFFSETS, Window.GROUP_APPEND,
            InternalTopics.TRANSACTION_STATE, Window.TRANSACTION_APPEND, InternalTopics.SHARE_GROUP_STATE,
            Window.SHARE_APPEND, MetadataPartition.TOPIC, Window.METADATA_APPEND);

    /**
     * Notified when a node enters a window. The call is made during the node's event loop iteration, before any output
     * of that iteration has left the node.
     */
    interface Listener {
        /** Whether any window is of interest now. */
        boolean isWaiting();

        void onEntered(Window window, String node);
    }

    private final TargetResolver targets;
    private final Listener listener;

    WindowDetector(TargetResolver targets, Listener listener) {
        this.targets = targets;
        this.listener = listener;
    }

    @Override
    public void onWrite(String node, String path) {
        if (!listener.isWaiting()) {
            return;
        }
        if (path.endsWith(LogFileNames.LOG)) {
            onAppend(node, path.substring(0, path.lastIndexOf('/')));
        } else {
            onReplace(node, path);
        }
    }

    private void onAppend(String node, String directory) {
        String name = directory.substring(directory.lastIndexOf('/') + 1);
        // After a log directory move, an open segment still has the path of the future log.
        TopicPartition partition = name.endsWith(LogFileNames.FUTURE_DIRECTORY) ? LogFileNames.copiedPartitionOf(name)
                : LogFileNames.partitionOf(name);
        if (partition != null) {
            Window window = APPENDS.getOrDefault(partition.topic(), Window.BATCH_APPEND);
            Target leader = window == Window.METADATA_APPEND ? Target.ACTIVE_CONTROLLER
                    : new Target.Leader(partition.topic(), partition.partition());
            if (targets.machine(leader).filter(machine -> machine.name().equals(node)).isPresent()) {
                listener.onEntered(window, node);
            }
        }
    }

    @Override
    public void onReplace(String node, String path) {
        if (path.endsWith("-checkpoint" + LogFileNames.TEMPORARY)) {
            listener.onEntered(Window.CHECKPOINT, node);
        } else if (path.endsWith(QuorumStateFile.TEMPORARY_NAME)) {
            listener.onEntered(Window.QUORUM_STATE, node);
        } else if (path.endsWith(SnapshotId.PART_SUFFIX)) {
            listener.onEntered(Window.SNAPSHOT, node);
        } else if (path.endsWith(LogFileNames.CLEANED) || path.endsWith(LogFileNames.SWAP)) {
            listener.onEntered(Window.COMPACTION, node);
        }
    }

    @Override
    public void onEvent(String node, Event event) {
        if (event instanceof QuorumEvent.AppendedVoters) {
            listener.onEntered(Window.VOTERS_APPEND, node);
        } else if (event instanceof LogEvent.Compacted) {
            listener.onEntered(Window.COMPACTION, node);
        } else if (event instanceof ReplicaEvent.BeganMove) {
            listener.onEntered(windowOf(DirectoryMoveState.PREPARING), node);
        } else if (event instanceof ReplicaEvent.AdvancedMove move) {
            listener.onEntered(windowOf((DirectoryMoveState) move.state()), node);
        }
    }

    private static Window windowOf(DirectoryMoveState state) {
        return switch (state) {
            case PREPARING -> Window.MOVE_PREPARING;
            case COPYING -> Window.MOVE_COPYING;
            case ASSIGNING -> Window.MOVE_ASSIGNING;
            case REPLACING -> Window.MOVE_REPLACING;
            case DELETING -> Window.MOVE_RENAMED;
            case DONE -> Window.MOVE_DELETED;
        };
    }
}
