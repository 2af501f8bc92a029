package dev.seedlog.simworld.engine;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.FetchProbes;
import dev.seedlog.env.LoadProbes;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Defers a simulated node's reports to the test oracle about new leaders and high watermarks until the end of the event
 * loop iteration, when the iteration's disk writes have been made. If the process dies midway, the reports are dropped,
 * because not all of the iteration's results were written or sent.
 */
public final class TurnProbes implements Probes {

    private final Probes node;
    private final Consumer<Throwable> onFailure;
    private final Deque<Runnable> reports = new ArrayDeque<>();

    public TurnProbes(Probes node, Consumer<Throwable> onFailure) {
        this.node = node;
        this.onFailure = onFailure;
    }

    /** Ends the run like an exception that the node does not contain, so that containing it hides no bug. */
    @Override
    public void requestFailed(Throwable cause) {
        onFailure.accept(cause);
    }

    @Override
    public LoadProbes load() {
        return node.load();
    }

    @Override
    public FetchProbes fetches() {
        return node.fetches();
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
    public void offsetsChanged(String directory, long endOffset, long highWatermark) {
        node.offsetsChanged(directory, endOffset, highWatermark);
    }

    @Override
    public void leads(Uuid topicId, String directory, int leaderEpoch) {
        reports.add(() -> node.leads(topicId, directory, leaderEpoch));
    }

    @Override
    public void committed(Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
        reports.add(() -> node.committed(topicId, directory, highWatermark, lastStableOffset));
    }

    /** Reported immediately, while the deleted segments are still there. */
    @Override
    public void deleted(Uuid topicId, String directory, long logStartOffset) {
        node.deleted(topicId, directory, logStartOffset);
    }

    /** Reported immediately, while the file is still there. */
    @Override
    public void refetched(Uuid topicId, String directory, String fileName) {
        node.refetched(topicId, directory, fileName);
    }

    public void afterTurn(Runnable action) {
        reports.add(action);
    }

    public void endTurn() {
        while (!reports.isEmpty()) {
            reports.poll().run();
        }
    }
}
