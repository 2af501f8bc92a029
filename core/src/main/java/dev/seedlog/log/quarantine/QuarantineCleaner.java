package dev.seedlog.log.quarantine;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.LogStorage;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Measures the disk space used by a shard's quarantined files, which preserve corrupt or truncated records that were
 * removed from a log. Each periodic check visits the {@link QuarantinedFiles} of the logs that have, or may have
 * gained, such files, and deletes the files that have expired or been re-fetched. Checks run more often after a log
 * repair, before retention or compaction can remove the re-fetched records.
 */
public final class QuarantineCleaner {

    private static final long MIN_PAUSE_NANOS = Nanos.ofMillis(100);
    private static final long MAX_PAUSE_NANOS = Nanos.ofSeconds(10);
    /** The interval between steps. Each slice takes two steps, so a shard compares about 64 MiB/s. */
    private static final long STEP_NANOS = Nanos.ofMillis(2);

    private final Supplier<List<PartitionLog>> logs;
    private final Predicate<PartitionLog> hasLeader;
    private final long maxBytes;
    private final QuarantinedDirectories directories;
    private final Timer timer;
    private final Map<LogStorage, QuarantinedFiles> files = new LinkedHashMap<>();
    private final ArrayDeque<QuarantinedFiles> leftInRound = new ArrayDeque<>();
    private @Nullable QuarantinedFiles current;
    /** The read buffer for comparisons; null between rounds. */
    private @Nullable UnsafeBuffer buffer;
    private long pauseNanos = MAX_PAUSE_NANOS;
    private boolean running;

    /**
     * Creates a cleaner that is not started yet.
     *
     * @param logs returns all logs of the shard
     * @param hasLeader whether a log's partition has a leader, on any broker
     * @param logDirectories the log directory paths on the first shard; an empty list on all other shards
     * @param maxBytes {@code seedlog.quarantine.max.bytes}
     */
    public QuarantineCleaner(ShardEnv env, Supplier<List<PartitionLog>> logs, Predicate<PartitionLog> hasLeader,
            List<String> logDirectories, Predicate<Uuid> isTopicDeleted, long maxBytes) {
        this.logs = logs;
        this.hasLeader = hasLeader;
        this.maxBytes = maxBytes;
        this.directories = new QuarantinedDirectories(env, logDirectories, isTopicDeleted);
        this.timer = env.timers().create("quarantine cleaner", this::advance);
    }

    /**
     * Starts the first round.
     *
     * @param onMeasured periodically receives the size of each quarantined directory, by path
     */
    public void start(Consumer<Map<String, Long>> onMeasured) {
        running = true;
        directories.start(onMeasured);
        timer.startIn(0);
    }

    /** Stops the cleaner permanently. */
    public void stop() {
        running = false;
        directories.stop();
        timer.stop();
    }

    /** Called when a log has been repaired and may have new quarantined files. */
    public void onRepaired() {
        pauseNanos = MIN_PAUSE_NANOS;
        resume();
    }

    /** The total size of all quarantined files and directories, as last measured. */
    public long sizeBytes() {
        return directories.sizeBytes() + files.values().stream().mapToLong(QuarantinedFiles::sizeBytes).sum();
    }

    /** Reports the total size of quarantined data, and the size of the re-fetched portion that the limit applies to. */
    public void report(MetricReport report) {
        report.gauge(MetricName.of("kafka.log", "LogManager", "QuarantinedBytes"), sizeBytes());
        report.gauge(MetricName.of("kafka.log", "LogManager", "QuarantinedRefetchedBytes"),
                files.values().stream().mapToLong(QuarantinedFiles::refetchedBytes).sum());
    }

    private void resume() {
        if (running) {
            timer.startIn(STEP_NANOS);
        }
    }

    private void advance() {
        if (current == null) {
            findLogs();
        } else if (current.isBlocked()) {
            timer.startIn(MAX_PAUSE_NANOS);
            return;
        } else if (current.advance(this::buffer)) {
            resume();
            return;
        }
        current = leftInRound.poll();
        if (current != null) {
            current.beginRound();
            resume();
        } else {
            buffer = null;
            timer.startIn(pauseNanos);
            pauseNanos = Math.min(MAX_PAUSE_NANOS, pauseNanos + pauseNanos / 2);
        }
    }

    private void findLogs() {
        for (PartitionLog log : logs.get()) {
            files.computeIfAbsent(log.storage(),
                    storage -> new QuarantinedFiles(storage, maxBytes, () -> hasLeader.test(log), this::resume));
        }
        files.values().removeIf(each -> !each.isUsable());
        files.values().stream().filter(QuarantinedFiles::needsRound).forEach(leftInRound::add);
    }

    private UnsafeBuffer buffer() {
        if (buffer == null) {
            buffer = new UnsafeBuffer(new byte[RefetchCheck.SLICE_BYTES]);
        }
        return buffer;
    }
}
