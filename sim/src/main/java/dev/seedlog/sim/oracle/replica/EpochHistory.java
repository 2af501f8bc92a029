package dev.seedlog.sim.oracle.replica;

import dev.seedlog.log.epoch.EpochEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects spliced histories in a partition's manifests. Each leader epoch has one leader, whose log has one
 * predecessor. So every manifest must agree on where an epoch starts and which epoch precedes it, even after unclean
 * elections.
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

    /** Checks the epochs of a manifest. Its first epoch may have started before the manifest's start offset. */
    void check(List<EpochEntry> epochs, Differences wrong) {
        epochs.forEach(entry -> onRecord(entry.epoch(), entry.startOffset()));
        for (int i = 1; i < epochs.size(); i++) {
            int epoch = epochs.get(i).epoch();
            Transition listed = new Transition(epochs.get(i - 1).epoch(), epochs.get(i).startOffset());
            Transition earlier = transitions.computeIfAbsent(epoch, unseen -> listed);
            long firstOffset = firstOffsets.getOrDefault(epoch, listed.offset());
            if (!listed.equals(earlier) || firstOffset < listed.offset()) {
                wrong.add(listed.offset(), "which splices two histories: epoch " + epoch + " did not follow epoch "
                        + listed.previousEpoch() + " at offset " + listed.offset());
            }
        }
    }
}
