package dev.seedlog.log.scrub;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a shard's logs in the background, to detect corruption before the records are needed.
 *
 * <p>Nothing else reads a follower's old segments, and a consumer fetch verifies only the batches that it
 * reads. Corruption could therefore go unnoticed until the other replicas are lost or corrupt too. Each scrubber pass
 * verifies all logs at a limited rate, in small steps interleaved with the shard's other work. The scrubber pauses
 * between passes.
 *
 * <p>With the default rate of 4 MiB/s and pause of one hour, a node that stores 1 TiB verifies each byte about every
 * three days. Data that a failed read has reported as {@linkplain CorruptRanges#suspect suspect} is verified
 * immediately.
 *
 * <p>The scrubber does not repair corrupt records. It adds them to {@link CorruptRanges}, and {@code ReplicaRepair}
 * performs the repair.
 */
public final class LogScrubber {

    /**
     * The rate limit for verifying suspect data. A limit is needed because a client can keep triggering verification.
     */
    private static final double SUSPECTED_BYTES_PER_SECOND = 256 * 1_024 * 1_024;
    /** The minimum size charged against the rate limit per step, because even a small read costs a disk access. */
    private static final int MIN_SLICE_BYTES = 16 * 1_024;
    private static final double NANOS_PER_SECOND = 1_000_000_000;

    private final Supplier<List<PartitionLog>> logs;
    private final long pauseNanos;
    private final RandomSource random;
    private final Meter verifiedBytes;
    private final ArrayDeque<PartitionLog> leftInPass = new ArrayDeque<>();
    private final Set<PartitionLog> suspected = new LinkedHashSet<>();
    private final Worker passes;
    private final Worker suspicions;
    private boolean stopped;

    /**
     * Creates a scrubber that is not started yet.
     *
     * @param logs returns a new list of all logs of the shard
     * @param bytesPerSecond this shard's portion of {@code seedlog.scrub.bytes.per.second}; 0 disables periodic passes
     * @param pauseMs {@code seedlog.scrub.pause.ms}
     */
    public LogScrubber(ShardEnv env, Supplier<List<PartitionLog>> logs, double bytesPerSecond, long pauseMs) {
        this.logs = logs;
        this.pauseNanos = Nanos.ofMillis(pauseMs);
        this.random = env.random().fork("log scrubber");
        this.verifiedBytes = new Meter("bytes", env.clock()::nanoTime);
        this.passes = new Worker(env, "log scrubber", bytesPerSecond, this::nextInPass);
        this.suspicions = new Worker(env, "log verification", SUSPECTED_BYTES_PER_SECOND, this::nextSuspected);
    }

    /** Starts the first pass after a pause. */
    public void start() {
        if (passes.bytesPerSecond > 0) {
            passes.timer.startIn(pauseNanos);
        }
    }

    /** Stops the scrubber permanently. */
    public void stop() {
        stopped = true;
        passes.timer.stop();
        suspicions.timer.stop();
    }

    /** Schedules verification of the data that has been reported as suspect in a log. */
    public void verifySuspected(PartitionLog log) {
        suspected.add(log);
        suspicions.wake();
    }

    /** Reports the verified bytes. */
    public void report(MetricReport report) {
        report.add(MetricName.of("kafka.log", "LogScrubber", "VerifiedBytesPerSec"), verifiedBytes);
    }

    private @Nullable ScrubJob nextInPass() {
        if (leftInPass.isEmpty()) {
            if (passes.job != null) {
                passes.timer.startIn(pauseNanos);
                return null;
            }
            // Start at a random log, so that a node that keeps restarting mid-pass does not always miss the same logs.
            List<PartitionLog> all = logs.get();
            Collections.rotate(all, random.nextInt(all.size() + 1));
            leftInPass.addAll(all);
        }
        PartitionLog log = leftInPass.poll();
        if (log == null) {
            passes.timer.startIn(pauseNanos);
            return null;
        }
        return ScrubJob.ofAll(log.storage(), passes::wake);
    }

    private @Nullable ScrubJob nextSuspected() {
        while (!suspected.isEmpty()) {
            PartitionLog log = suspected.iterator().next();
            suspected.remove(log);
            CorruptRanges.Suspicion suspicion = log.corruption().takeSuspicion();
            if (suspicion != null) {
                // Move the log to the back of the queue, so that logs are served round-robin.
                suspected.add(log);
                return ScrubJob.ofSuspicion(log.storage(), suspicion, suspicions::wake);
            }
        }
        return null;
    }

    /** Runs one job after the other at a limited rate. */
    private final class Worker {
        private final Timer timer;
        private final double bytesPerSecond;
        private final Supplier<ScrubJob> jobs;
        /** The current or most recent job; null if {@code jobs} supplied no job. */
        private @Nullable ScrubJob job;

        private Worker(ShardEnv env, String name, double bytesPerSecond, Supplier<ScrubJob> jobs) {
            this.timer = env.timers().create(name, this::advance);
            this.bytesPerSecond = bytesPerSecond;
            this.jobs = jobs;
        }

        private void wake() {
            if (!stopped && !timer.armed()) {
                timer.startIn(0);
            }
        }

        private void advance() {
            if (job != null && job.isDone()) {
                job.close();
            }
            if (job == null || job.isDone()) {
                job = jobs.get();
            }
            if (job == null) {
                return;
            }
            int sizeBytes = job.isDone() ? 0 : job.advance();
            if (sizeBytes != ScrubJob.WAITING) {
                verifiedBytes.mark(sizeBytes);
                timer.startIn((long) (Math.max(sizeBytes, MIN_SLICE_BYTES) / bytesPerSecond * NANOS_PER_SECOND));
            }
        }
    }
}
