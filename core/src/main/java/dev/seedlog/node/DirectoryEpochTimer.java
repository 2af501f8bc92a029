package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metadata.storage.DirectoryEpochs;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Increments the epoch stored in each log directory every {@code seedlog.directory.epoch.interval.ms}. The controller
 * records these epochs, so it can recognize a directory restored from a backup by its outdated epoch.
 */
final class DirectoryEpochTimer {

    private final List<LogDirectory> directories;
    private final long intervalNanos;
    private final Consumer<DirectoryEpochs> onFlushed;
    private final Timer timer;

    DirectoryEpochTimer(Timers timers, List<LogDirectory> directories, long intervalMs,
            Consumer<DirectoryEpochs> onFlushed) {
        this.directories = directories;
        this.intervalNanos = Nanos.ofMillis(intervalMs);
        this.onFlushed = onFlushed;
        this.timer = timers.create("directory epoch", this::advance);
    }

    /** Returns the epochs of the open directories. */
    static DirectoryEpochs epochsOf(List<LogDirectory> directories) {
        SortedMap<Uuid, Long> epochs = new TreeMap<>();
        open(directories).forEach(each -> epochs.put(each.directoryId(), each.epoch().value()));
        return new DirectoryEpochs(epochs);
    }

    private static List<LogDirectory> open(List<LogDirectory> directories) {
        return directories.stream().filter(each -> each.state() == LogDirectory.State.OPEN).toList();
    }

    /**
     * Starts the timer. Call only after registration: otherwise a restored directory could catch up with the epoch that
     * the controller has recorded, and the restore would go undetected.
     */
    void start() {
        timer.startIn(intervalNanos);
    }

    private void advance() {
        open(directories).forEach(each -> each.epoch().advance(() -> onFlushed.accept(epochsOf(directories))));
        timer.startIn(intervalNanos);
    }
}
