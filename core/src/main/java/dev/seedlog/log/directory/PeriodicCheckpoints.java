package dev.seedlog.log.directory;

import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.config.CheckpointIntervals;
import dev.seedlog.log.file.DirectoryHealth;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Periodically writes an open log directory's recovery point, log start offset and high watermark checkpoints. Each
 * interval starts when the previous write is durable.
 */
final class PeriodicCheckpoints {

    /** The factor by which the {@code log.checkpoint} fault injection point shortens an interval. */
    private static final int SPEEDUP = 500;

    private final ShardEnv env;
    private final DirectoryHealth health;
    private final BooleanSupplier isOpen;
    private final Checkpoint recoveryPoints;
    private final Checkpoint logStarts;
    private final Checkpoint highWatermarks;

    PeriodicCheckpoints(ShardEnv env, DirectoryOffsets offsets, DirectoryHealth health, CheckpointIntervals intervals,
            BooleanSupplier isOpen) {
        this.env = env;
        this.health = health;
        this.isOpen = isOpen;
        // log.flush.offset.checkpoint.interval.ms
        this.recoveryPoints = new Checkpoint("recovery point checkpoint", intervals.recoveryPointsNanos(),
                offsets::writeRecoveryPoints);
        // log.flush.start.offset.checkpoint.interval.ms
        this.logStarts = new Checkpoint("log start checkpoint", intervals.logStartsNanos(), offsets::refresh);
        // replica.high.watermark.checkpoint.interval.ms
        this.highWatermarks = new Checkpoint("high watermark checkpoint", intervals.highWatermarksNanos(), done -> {
            if (offsets.haveWatermarksMoved()) {
                offsets.writeHighWatermarks(done);
            } else {
                done.onDone(null);
            }
        });
    }

    void start() {
        recoveryPoints.schedule(1);
        logStarts.schedule(1);
        highWatermarks.schedule(1);
    }

    /** Writes the recovery points and the log start offsets without waiting for their intervals. */
    void writeSoon() {
        recoveryPoints.timer.startIn(0);
        logStarts.timer.startIn(0);
    }

    void stop() {
        recoveryPoints.timer.stop();
        logStarts.timer.stop();
        highWatermarks.timer.stop();
    }

    /** One checkpoint file and its timer. An interval of 0 switches the timer off. */
    private final class Checkpoint {
        private final long intervalNanos;
        private final Consumer<DiskDone> writer;
        private final Timer timer;

        Checkpoint(String name, long intervalNanos, Consumer<DiskDone> writer) {
            this.intervalNanos = intervalNanos;
            this.writer = writer;
            this.timer = env.timers().create(name, this::write);
        }

        void schedule(int speedup) {
            long delayNanos = intervalNanos / speedup;
            if (delayNanos > 0) {
                timer.startIn(delayNanos);
            }
        }

        private void write() {
            try {
                writer.accept(this::onWritten);
            } catch (DiskException e) {
                onWritten(e);
            }
        }

        private void onWritten(@Nullable DiskException failure) {
            if (failure != null) {
                health.fail("writing a checkpoint", failure);
            } else if (isOpen.getAsBoolean()) {
                schedule(env.faults().at("log.checkpoint") ? SPEEDUP : 1);
            }
        }
    }
}
