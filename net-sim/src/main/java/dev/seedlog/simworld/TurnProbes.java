package dev.seedlog.simworld;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Reports new leaders and high watermarks at the end of the turn, when its writes are on disk. A process that dies
 * during the turn reports nothing, because it has not written or sent all results of the turn.
 */
final class TurnProbes implements Probes {

    private final Probes node;
    private final Consumer<Throwable> onFailure;
    private final Deque<Runnable> reports = new ArrayDeque<>();

    TurnProbes(Probes node, Consumer<Throwable> onFailure) {
        this.node = node;
        this.onFailure = onFailure;
    }

    /** Ends the run like an exception that the node does not contain, so that containing it hides no bug. */
    @Override
    public void requestFailed(Throwable cause) {
        onFailure.accept(cause);
    }

    @Override
    public void memoryChecked(long excessBytes, long leakedBytes) {
        node.memoryChecked(excessBytes, leakedBytes);
    }

    @Override
    public void hit(String id) {
        node.hit(id);
    }

    @Override
    public void happened(Event event) {
        node.happened(event);
    }

    @Override
    public void leads(Uuid topicId, String directory, int leaderEpoch) {
        reports.add(() -> node.leads(topicId, directory, leaderEpoch));
    }

    @Override
    public void committed(Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
        reports.add(() -> node.committed(topicId, directory, highWatermark, lastStableOffset));
    }

    /** Reported at once, while the deleted segments are still there. */
    @Override
    public void deleted(Uuid topicId, String directory, long logStartOffset) {
        node.deleted(topicId, directory, logStartOffset);
    }

    /** Reported at once, while the file is still there. */
    @Override
    public void refetched(Uuid topicId, String directory, String fileName) {
        node.refetched(topicId, directory, fileName);
    }

    void endTurn() {
        while (!reports.isEmpty()) {
            reports.poll().run();
        }
    }
}
