package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metadata.DirectoryEpochs;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Advances the epochs of a broker's log directories every {@code seedlog.directory.epoch.interval.ms}. */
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

    /** The epochs of those directories that are open. */
    static DirectoryEpochs epochsOf(List<LogDirectory> directories) {
        SortedMap<Uuid, Long> epochs = new TreeMap<>();
        open(directories).forEach(each -> epochs.put(each.directoryId(), each.epoch().value()));
        return new DirectoryEpochs(epochs);
    }

    private static List<LogDirectory> open(List<LogDirectory> directories) {
        return directories.stream().filter(each -> each.state() == LogDirectory.State.OPEN).toList();
    }

    /** Starts after the registration. Before it, a restored directory could catch up with its stored epoch. */
    void start() {
        timer.startIn(intervalNanos);
    }

    private void advance() {
        open(directories).forEach(each -> each.epoch().advance(() -> onFlushed.accept(epochsOf(directories))));
        timer.startIn(intervalNanos);
    }
}
