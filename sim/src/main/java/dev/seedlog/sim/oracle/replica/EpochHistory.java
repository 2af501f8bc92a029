package dev.seedlog.sim.oracle.replica;

import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects spliced histories in a partition's manifests, logs or fetch responses. Each leader epoch has one leader,
 * whose log has one predecessor. So all of them must agree on where an epoch starts and which epoch precedes it, even
 * after unclean elections.
 */
final class EpochHistory {

    private record Transition(int previousEpoch, long offset) {
    }

    /** The lowest offset at which each epoch has been seen. */
    private final Map<Integer, Long> firstOffsets = new HashMap<>();
    private final Map<Integer, Transition> transitions = new HashMap<>();

    /** Records that a committed or uploaded record has this epoch. */
    void onRecord(int epoch, long offset) {
        firstOffsets.merge(epoch, offset, Math::min);
    }

    /**
     * Checks the epochs of a manifest. Its first epoch may have started before the manifest's start offset. An empty
     * segment stands for lost records, so it does not show where their epochs started.
     */
    void check(RemoteSegments listed, Differences wrong) {
        List<EpochEntry> epochs = listed.epochs();
        epochs.forEach(entry -> onRecord(entry.epoch(), entry.startOffset()));
        for (int i = 1; i < epochs.size(); i++) {
            long offset = epochs.get(i).startOffset();
            if (!listed.hasLostRecords(offset - 1, offset + 1)) {
                checkSuccessor(epochs.get(i - 1).epoch(), epochs.get(i).epoch(), offset, wrong);
            }
        }
    }

    /** Checks that a record of {@code epoch} at {@code offset} may directly follow one of {@code previousEpoch}. */
    void checkSuccessor(int previousEpoch, int epoch, long offset, Differences wrong) {
        onRecord(previousEpoch, offset - 1);
        if (epoch == previousEpoch) {
            return;
        }
        Transition seen = new Transition(previousEpoch, offset);
        if (epoch < previousEpoch || !seen.equals(transitions.computeIfAbsent(epoch, unseen -> seen))
                || firstOffsets.getOrDefault(epoch, offset) < offset) {
            wrong.add(offset, "which splices two histories: epoch " + epoch + " did not follow epoch " + previousEpoch
                    + " at offset " + offset);
        }
    }
}
