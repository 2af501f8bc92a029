package dev.seedlog.simworld;

import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskException.Kind;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.disk.TurnJournal;
import dev.seedlog.simworld.engine.Trace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Schedules a shard's simulated disk operations. Operations from the current event loop iteration are recorded in an
 * undo journal, so that a simulated crash can discard some of them. Flushes and prefetches start at the end of the
 * iteration, and their results arrive in later iterations.
 */
final class DiskIo {

    private final SimProcess process;
    private final SimDisk disk;
    private final ShardTrace trace;
    private final ShardClock clock;
    private final InputQueue input;
    private final TurnJournal journal = new TurnJournal();
    private final List<Runnable> beginning = new ArrayList<>();
    /** The first frozen file that the current turn has accessed, or null. */
    private @Nullable String stalledOn;
    private boolean isOnHelperThread;

    /** An asynchronous disk operation. Returns a callback that delivers the result. */
    @FunctionalInterface
    interface Operation {
        Runnable end();
    }

    DiskIo(SimProcess process, ShardTrace trace, ShardClock clock, InputQueue input) {
        this.process = process;
        this.disk = process.machine().disk();
        this.trace = trace;
        this.clock = clock;
        this.input = input;
    }

    SimProcess process() {
        return process;
    }

    SimDisk disk() {
        return disk;
    }

    ShardTrace trace() {
        return trace;
    }

    long nowNanos() {
        return disk.context().nowNanos();
    }

    /** The host's wall clock. */
    long epochMillis() {
        return clock.epochMillis();
    }

    void reportWrite(String path) {
        disk.context().ioObserver().onWrite(process.name(), path);
    }

    void reportReplace(String path) {
        disk.context().ioObserver().onReplace(process.name(), path);
    }

    void reportFlushed(String path, long beganNanos, boolean failed) {
        disk.context().ioObserver().onFlushed(process.name(), path, beganNanos, failed);
    }

    TurnJournal journal() {
        return journal;
    }

    /** The error of a flush of this path. */
    @Nullable DiskException failureOfFlush(String path) {
        return disk.faults().failsFlush(path)
                ? new DiskException(Kind.FLUSH_FAILED, path, "cannot flush", null) : null;
    }

    /** Starts an operation at the end of the turn. It takes a random time, and its result arrives in a later turn. */
    void whenReleased(String path, Operation operation) {
        beginning.add(() -> disk.later(path, () -> disk.devices().complete(path, () -> {
            if (process.alive()) {
                Runnable news = operation.end();
                input.add(() -> {
                    trace.note(Trace.Kind.FLUSHED, 0, 0);
                    news.run();
                });
            }
        })));
    }

    /** Like {@link #whenReleased}, for an operation that counts as a flush. */
    void flushWhenReleased(String path, Operation operation) {
        String queue = disk.devices().queueOf(path);
        beginning.add(() -> disk.devices().countFlushes(queue, 1, 0));
        whenReleased(path, () -> {
            disk.devices().countFlushes(queue, -1, 1);
            return operation.end();
        });
    }

    /** Models synchronous operations on a helper thread: they wait in the I/O queue, and never stall the shard. */
    void inBackground(String path, Runnable operations, DiskDone onFailure) {
        flushWhenReleased(path, () -> () -> {
            isOnHelperThread = true;
            try {
                operations.run();
                isOnHelperThread = false;
            } catch (DiskException e) {
                isOnHelperThread = false;
                onFailure.onDone(e);
            }
        });
    }

    /** Called before a synchronous operation. If the file is frozen, the turn does not end until the file thaws. */
    void access(String path) {
        if (!isOnHelperThread && stalledOn == null && disk.devices().isFrozen(path)) {
            stalledOn = path;
        }
    }

    /** Extends the turn by the latency of a synchronous operation that has to reach the device. */
    void awaitDevice() {
        if (!isOnHelperThread) {
            clock.blocked(disk.faults().latencyNanos());
        }
    }

    /** The frozen file that the shard is waiting for, or null. */
    @Nullable String stalledOn() {
        return stalledOn != null && disk.devices().isFrozen(stalledOn) ? stalledOn : null;
    }

    /** Whether the turn has written nothing, and nothing waits for its end. */
    boolean isIdle() {
        return journal.isEmpty() && beginning.isEmpty() && stalledOn == null;
    }

    /** Starts the waiting operations. Those in the journal cannot be undone anymore. */
    void release() {
        stalledOn = null;
        journal.clear();
        beginning.forEach(Runnable::run);
        beginning.clear();
    }
}
