package dev.seedlog.sim.run;

import dev.seedlog.logging.LogOutput;
import dev.seedlog.logging.ThreadLog;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.Locale;
import org.slf4j.event.Level;

/** Adds virtual time and node to the log lines of a run, and passes them to the timeline. */
final class WorldLog implements ThreadLog, AutoCloseable {

    private static final double NANOS_PER_SECOND = 1e9;

    private final SimWorld world;
    private final Timeline timeline;
    private final RunObserver observer;

    /** Collects the log lines of this thread until it is closed. */
    WorldLog(SimWorld world, Timeline timeline, RunObserver observer) {
        this.world = world;
        this.timeline = timeline;
        this.observer = observer;
        LogOutput.onThisThread(this);
    }

    @Override
    public String time() {
        return String.format(Locale.ROOT, "%10.6fs", world.nowNanos() / NANOS_PER_SECOND);
    }

    @Override
    public String node() {
        SimNode running = world.running();
        return running == null ? "-" : running.name();
    }

    @Override
    public boolean collects(String loggerName) {
        return true;
    }

    @Override
    public void onLine(Level level, String loggerName, String message) {
        // Changes of brokers and partitions are taken from committed metadata.
        if (!loggerName.endsWith("ClusterChanges")
                || !message.startsWith("Partition ") && !message.startsWith("Broker ")) {
            timeline.add(node(), message);
            observer.onLogLine(node(), message);
        }
    }

    @Override
    public void close() {
        LogOutput.onThisThread(null);
    }
}
