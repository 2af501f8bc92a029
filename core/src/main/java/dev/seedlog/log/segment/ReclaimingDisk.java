package dev.seedlog.log.segment;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.Clock;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.DiskLock;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shard's disk that closes log files and retries when the process has no descriptor left. The node's own budgets
 * prevent that, but it shares the limit with libraries, and with the application in which it may be embedded.
 *
 * <p>The flush of a directory waits for a descriptor. Other operations fail only if the shard has no file to close.
 */
public final class ReclaimingDisk implements Disk {

    private static final Logger LOG = LoggerFactory.getLogger(ReclaimingDisk.class);
    private static final long RETRY_NANOS = Nanos.ofMillis(10);

    private final Disk disk;
    private final Clock clock;
    private final Timers timers;
    private final List<OpenLogFiles> pools = new ArrayList<>();
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);

    private ReclaimingDisk(ShardEnv env) {
        this.disk = env.disk();
        this.clock = env.clock();
        this.timers = env.timers();
    }

    /** The environment with such a disk. Each {@link LogContext} in it offers its files. */
    public static ShardEnv addTo(ShardEnv env) {
        return new ShardEnv(env.clock(), env.timers(), env.random(), env.network(), new ReclaimingDisk(env),
                env.shards(), env.faults(), env.probes());
    }

    void reclaimFrom(OpenLogFiles pool) {
        pools.add(pool);
    }

    @Override
    public DiskFile open(String path, OpenMode mode) {
        return retry(() -> disk.open(path, mode));
    }

    @Override
    public List<DirectoryEntry> list(String directory) {
        return retry(() -> disk.list(directory));
    }

    private <T> T retry(Supplier<T> operation) {
        while (true) {
            try {
                return operation.get();
            } catch (DiskException e) {
                if (e.kind() != DiskException.Kind.TOO_MANY_OPEN_FILES || !reclaim()) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void flushDirectory(String directory, DiskDone done) {
        disk.flushDirectory(directory, failure -> {
            if (failure != null && failure.kind() == DiskException.Kind.TOO_MANY_OPEN_FILES) {
                reclaim();
                timers.create("directory flush", () -> flushAgain(directory, done)).startIn(RETRY_NANOS);
            } else {
                done.onDone(failure);
            }
        });
    }

    private void flushAgain(String directory, DiskDone done) {
        try {
            flushDirectory(directory, done);
        } catch (DiskException e) {
            done.onDone(e);
        }
    }

    /** Returns whether a file was closed. */
    private boolean reclaim() {
        warnings.add(clock.nanoTime(), "The process has no file descriptor left",
                ": closing log files. Raise its limit (ulimit -n), or lower seedlog.max.open.files.");
        boolean closedAny = false;
        for (OpenLogFiles pool : pools) {
            closedAny |= pool.shrink();
        }
        return closedAny;
    }

    @Override
    public int maxOpenFiles() {
        return disk.maxOpenFiles();
    }

    @Override
    public boolean exists(String path) {
        return disk.exists(path);
    }

    @Override
    public void createDirectories(String directory) {
        disk.createDirectories(directory);
    }

    @Override
    public void rename(String from, String to) {
        disk.rename(from, to);
    }

    @Override
    public void delete(String path) {
        disk.delete(path);
    }

    @Override
    public long usableBytes(String directory) {
        return disk.usableBytes(directory);
    }

    @Override
    public long totalBytes(String directory) {
        return disk.totalBytes(directory);
    }

    @Override
    public String bootId() {
        return disk.bootId();
    }

    @Override
    public @Nullable DiskLock tryLock(String path) {
        return disk.tryLock(path);
    }
}
