package dev.seedlog.log.compaction;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.CleanerConfig;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.record.Codecs;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a shard's logs that have {@code cleanup.policy=compact}, one log at a time. A log is eligible if its dirty
 * ratio exceeds {@code min.cleanable.dirty.ratio} or it has dirty records older than {@code max.compaction.lag.ms}. The
 * cleaner picks the eligible log with the highest dirty ratio.
 */
public final class LogCleaner {

    private static final Logger LOGGER = LoggerFactory.getLogger(LogCleaner.class);
    private static final long LOOK_AGAIN_NANOS = 10_000_000;
    private static final double NANOS_PER_SECOND = 1_000_000_000;

    private final Clock clock;
    private final Supplier<List<PartitionLog>> logs;
    private final KeyMapper mapper;
    private final BatchFilter filter;
    private final long sliceWork;
    private final Timer timer;
    private final CleanerMetrics metrics;
    /** The logs that cannot be compacted. */
    private final Map<PartitionLog, Failure> uncleanable = new LinkedHashMap<>();
    /**
     * Logs whose compaction was aborted. They go last, so that a log too large for the free space cannot starve others.
     */
    private final Set<PartitionLog> postponed = new LinkedHashSet<>();
    /** The logs whose latest compaction ran out of disk space. */
    private final Set<PartitionLog> outOfSpace = new LinkedHashSet<>();
    private CleanerConfig settings;
    private @Nullable LogCompaction current;
    private @Nullable PartitionLog currentLog;
    private boolean stopped = true;

    /** Why a log cannot be compacted, and the size of its dirty part. */
    private record Failure(String reason, long dirtyBytes) {
    }

    /**
     * Creates a cleaner that is not started yet.
     *
     * @param sliceWork {@code seedlog.event.loop.max.work}
     * @param logs returns all logs of the shard
     */
    public LogCleaner(ShardEnv env, Codecs codecs, long sliceWork, Supplier<List<PartitionLog>> logs,
            CleanerConfig settings) {
        this.clock = env.clock();
        this.logs = logs;
        this.timer = env.timers().create("log cleaner", this::advance);
        this.metrics = new CleanerMetrics(clock);
        this.sliceWork = sliceWork;
        this.settings = settings;
        Codecs ownCodecs = codecs.another();
        RandomSource secrets = env.random().fork("log cleaner");
        KeyHash hash = new KeyHash(secrets.nextLong(), secrets.nextLong());
        OffsetMap keys = new OffsetMap(ByteBuffer::allocateDirect);
        this.mapper = new KeyMapper(ownCodecs, hash, keys, sliceWork);
        this.filter = new BatchFilter(ownCodecs, hash, keys, sliceWork);
    }

    public void start() {
        stopped = false;
        rest();
    }

    /** Stops the cleaner. At the next startup, recovery deletes unfinished files or completes the segment swap. */
    public void stop() {
        stopped = true;
        timer.stop();
    }

    /** Updates the settings, which take effect from the next step. */
    public void settings(CleanerConfig settings) {
        boolean other = !settings.equals(this.settings);
        this.settings = settings;
        if (other && !stopped && current == null) {
            rest();
        }
    }

    /** Makes a log eligible for compaction again after its corruption has been repaired. */
    public void onRepaired(PartitionLog log) {
        uncleanable.remove(log);
    }

    /** Why a log is not being compacted, and the remedy; empty if nothing prevents its compaction. */
    public Optional<String> blockedCompaction(PartitionLog log) {
        if (!log.config().compacts()) {
            return Optional.empty();
        } else if (!log.corruption().isEmpty() && !log.corruption().isOutdated()) {
            return Optional.of("compaction is suspended until the log's corrupt or missing records are repaired.");
        } else if (uncleanable.containsKey(log)) {
            return Optional
                    .of("compaction has failed: " + uncleanable.get(log).reason() + ". Fix the cause, and restart"
                            + " the broker.");
        } else if (outOfSpace.contains(log)) {
            return Optional.of("compaction has too little disk space for the compacted copy. Free some space.");
        }
        return Optional.empty();
    }

    private void rest() {
        // The cleaner looks for work again after log.cleaner.backoff.ms.
        timer.startIn(Nanos.ofMillis(settings.backoffMs()));
    }

    private void wake() {
        if (!stopped) {
            timer.startIn(0);
        }
    }

    private void advance() {
        if (current == null && !choose()) {
            rest();
            return;
        }
        boolean more = false;
        try {
            more = requireCurrent().advance();
        } catch (LogDirectoryOffline e) {
            LOGGER.debug("Failed to compact {}: {}", requireCurrentLog().partition(), e.getMessage());
        }
        long workedBytes = requireCurrent().takeWorkedBytes();
        metrics.worked(workedBytes);
        long pauseNanos = pauseNanos(workedBytes);
        if (more) {
            timer.startIn(pauseNanos);
        } else if (requireCurrent().hasEnded()) {
            noteEnd();
        } else if (requireCurrent().needsPolling()) {
            timer.startIn(LOOK_AGAIN_NANOS);
        }
    }

    private long pauseNanos(long bytes) {
        // The pauses keep the cleaner below log.cleaner.io.max.bytes.per.second.
        return (long) (bytes / settings.maxBytesPerSecond() * NANOS_PER_SECOND);
    }

    private void noteEnd() {
        if (requireCurrent().failure() != null) {
            String reason = String.valueOf(requireCurrent().failure().getMessage());
            LOGGER.warn("Stopped compacting {}: {}", requireCurrentLog().directory(), reason);
            uncleanable.put(currentLog, new Failure(reason, requireCurrent().dirtyBytes()));
        }
        if (requireCurrent().ranOutOfSpace()) {
            outOfSpace.add(currentLog);
        } else {
            outOfSpace.remove(currentLog);
        }
        boolean done = requireCurrent().isDone();
        if (done) {
            metrics.ended();
        } else {
            postponed.add(requireCurrentLog());
        }
        current = null;
        currentLog = null;
        if (done) {
            timer.startIn(0);
        } else {
            rest();
        }
    }

    /** Starts compacting the eligible log with the highest dirty ratio. Returns false if no log is eligible. */
    private boolean choose() {
        // log.cleaner.enable=false stops all compaction.
        if (!settings.enabled()) {
            return false;
        }
        List<PartitionLog> all = logs.get();
        uncleanable.keySet().retainAll(all);
        postponed.retainAll(all);
        outOfSpace.retainAll(all);
        metrics.look();
        PartitionLog dirtiest = null;
        CleanableRange chosen = null;
        for (PartitionLog log : all) {
            CleanableRange range = isCleanable(log) ? rangeOf(log) : null;
            if (range != null) {
                metrics.seen(range);
                if (range.isDue(log.config().compaction()) && !postponed.contains(log)
                        && (chosen == null || range.ratio() > chosen.ratio())) {
                    dirtiest = log;
                    chosen = range;
                }
            }
        }
        if (dirtiest == null && !postponed.isEmpty()) {
            postponed.clear();
            return choose();
        }
        if (dirtiest != null) {
            metrics.begin();
            currentLog = dirtiest;
            current = new LogCompaction(new CompactableLog(dirtiest), requireNonNull(chosen), settings, mapper,
                    filter,
                    metrics,
                    sliceWork, this::wake);
        }
        return dirtiest != null;
    }

    private boolean isCleanable(PartitionLog log) {
        return log.config().compacts() && !log.isClosed() && log.isAppendable()
                && !new CompactableLog(log).isCompacting()
                && !uncleanable.containsKey(log) && log.isOnline()
                && !hasSegmentsBelowStart(new CompactableLog(log)) && log.corruption().isEmpty();
    }

    /** Whether retention still has to delete segments. It cannot do that during a compaction. */
    private static boolean hasSegmentsBelowStart(CompactableLog log) {
        return log.segmentNumberOf(log.logStartOffset()) > 0;
    }

    /**
     * Reports metrics for the last compaction and for uncleanable partitions.
     *
     * @param directories the paths of all log directories
     */
    public void report(MetricReport report, List<String> directories) {
        metrics.report(report);
        for (String directory : directories) {
            long bytes = 0;
            long partitions = 0;
            for (Map.Entry<PartitionLog, Failure> log : uncleanable.entrySet()) {
                if (log.getKey().state().context.health().directory().equals(directory)) {
                    bytes += log.getValue().dirtyBytes();
                    partitions++;
                }
            }
            CleanerMetrics.reportUncleanable(report, directory, partitions, bytes);
        }
    }

    /** The cleanable range of a log; null if reading it fails, which takes the directory offline. */
    private @Nullable CleanableRange rangeOf(PartitionLog log) {
        try {
            long cleanedUpTo = log.state().context.checkpoints().cleanedUpTo(log.partition());
            return CleanableRange.of(new CompactableLog(log), cleanedUpTo, clock.expiryMillis());
        } catch (DiskException e) {
            log.state().context.health().fail("reading " + log.directory(), e);
            return null;
        }
    }

    /** The current compaction. Call only while a compaction is in progress. */
    private LogCompaction requireCurrent() {
        return requireNonNull(current);
    }

    /** The log being compacted. Call only while a compaction is in progress. */
    private PartitionLog requireCurrentLog() {
        return requireNonNull(currentLog);
    }
}
