package dev.seedlog.sim.fault;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.disk.DiskFaults;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Injects disk faults into a node. A slow disk recovers by itself. An I/O error takes a log directory offline, and
 * stops the node if no other directory is left. The simulated operator then repairs the disk and restarts the node,
 * sometimes in the opposite order. Only one I/O error fault is active at a time.
 */
final class ServerDiskFaults {

    private static final int LOOK_EVERY_MS = 100;
    private static final int NOTICED_WITHIN_MS = 4_000;
    private static final int MAX_ERRORS = 3;
    private static final int MAX_LATENCY_MS = 20;
    private static final int MAX_FREE_BYTES = 40_000;

    private final FaultSite site;
    private final ServerNode server;
    private final Operator operator;
    private final HostFaults machines;
    private Episodes.@Nullable Episode error;

    ServerDiskFaults(FaultSite site, ServerNode server, Operator operator, HostFaults machines) {
        this.site = site;
        this.server = server;
        this.operator = operator;
        this.machines = machines;
    }

    FaultOutcome slow(long nanos, RandomSource random) {
        disk().pageCache().evictAll();
        disk().faults().slow(2 + random.nextInt(100)).latency(random.nextInt(MAX_LATENCY_MS + 1) * FaultSite.MILLI);
        return site.episodes().begin(FaultKind.SLOW_DISK, nanos,
                () -> disk().faults().slow(1).latency(0));
    }

    FaultOutcome stick(long nanos) {
        disk().faults().stick();
        return site.episodes().begin(FaultKind.STUCK_DISK, nanos,
                () -> disk().faults().unstick());
    }

    FaultOutcome freeze(long nanos, RandomSource random) {
        disk().devices().freeze(server.directories().get(random.nextInt(server.directories().size())));
        return site.episodes().begin(FaultKind.FROZEN_DISK, nanos, () -> disk().devices().thaw());
    }

    FaultOutcome failReads(long nanos, RandomSource random) {
        return begin(FaultKind.READ_ERROR, nanos, random, () -> {
            int permille = rate(random);
            disk().faults().failReads(permille);
            if (permille == FaultSite.PERMILLE) {
                // A node retries a few errors. Only a directory whose reads all fail goes offline.
                String directory = server.directories().get(random.nextInt(server.directories().size()));
                disk().faults().where(path -> path.startsWith(directory + "/")).atMost(Long.MAX_VALUE);
            }
        });
    }

    FaultOutcome failWrites(long nanos, RandomSource random) {
        return begin(FaultKind.WRITE_ERROR, nanos, random, () -> {
            int permille = rate(random);
            // Writes are far more frequent than file operations, and would otherwise use up all the errors.
            disk().faults().failFileOperations(permille).failWrites(random.nextInt(3) == 0 ? 0 : permille);
        });
    }

    FaultOutcome failFlushes(long nanos, RandomSource random) {
        if (!machines.budget().allowsFailedFlush(server)) {
            return FaultOutcome.OVER_BUDGET;
        }
        return begin(FaultKind.FLUSH_ERROR, nanos, random, () -> disk().faults().failFlushes(rate(random)));
    }

    FaultOutcome fill(long nanos, RandomSource random) {
        int free = random.nextInt(1 + random.nextInt(MAX_FREE_BYTES));
        // The node's own writes then reach the end of the disk, the middle of the reserve, or the reserve.
        long reserve = ReserveWatch.reserveBytesOf(server) * random.nextInt(3) / 2;
        return begin(FaultKind.FULL_DISK, nanos, random, () -> disk().fillUpTo(reserve + free));
    }

    private static int rate(RandomSource random) {
        return switch (random.nextInt(3)) {
            case 0 -> 20;
            case 1 -> 200;
            default -> FaultSite.PERMILLE;
        };
    }

    /** Starts an error, unless there is one. */
    private FaultOutcome begin(FaultKind kind, long nanos, RandomSource random, Runnable breakDisk) {
        if (error != null) {
            return FaultOutcome.skipped("the disk already has an error");
        }
        Predicate<String> where = place(random);
        DiskFaults faults = disk().faults().where(where).atMost(1 + random.nextInt(MAX_ERRORS));
        error = site.episodes().begin(kind, () -> {
            faults.failReads(0).failWrites(0).failFileOperations(0).failFlushes(0).where(path -> true)
                    .atMost(Long.MAX_VALUE);
            disk().vacate();
        });
        int looks = (int) (nanos / FaultSite.MILLI / LOOK_EVERY_MS) + 1;
        look(random, error, looks);
        breakDisk.run();
        return error;
    }

    /** The affected files of a log directory: all, only the logs, or all others. */
    private Predicate<String> place(RandomSource random) {
        String directory = server.directories().get(random.nextInt(server.directories().size()));
        int which = random.nextInt(4);
        return path -> (path.equals(directory) || path.startsWith(directory + "/")) && switch (which) {
            case 0 -> path.endsWith(".log");
            case 1 -> !path.endsWith(".log");
            default -> true;
        };
    }

    /** Checks periodically whether the error had an effect, until it ends. */
    private void look(RandomSource random, Episodes.Episode episode, int looksLeft) {
        site.world().in(LOOK_EVERY_MS * FaultSite.MILLI, () -> {
            if (episode != error) {
                return;
            }
            if (operator.diskFailed() && node().powered()) {
                long notice = FaultSite.duration(random, NOTICED_WITHIN_MS);
                site.world().in(notice, () -> repair(random, episode));
            } else if (looksLeft > 0) {
                look(random, episode, looksLeft - 1);
            } else {
                error = null;
                episode.end();
            }
        });
    }

    private void repair(RandomSource random, Episodes.Episode episode) {
        if (episode != error) {
            return;
        }
        int how = random.nextInt(3);
        if (how == 0 && !disk().faults().flushesFailed() && operator.diskFailed()) {
            // A restart before the repair may help, too.
            bringDown();
            operator.start();
            look(random, episode, 0);
            return;
        }
        error = null;
        episode.end();
        if (how == 1 && node().powered()) {
            machines.cutPower(server, FaultKind.POWER_CUT);
        } else {
            bringDown();
        }
        operator.startLater(FaultSite.MILLI * (1 + random.nextInt(NOTICED_WITHIN_MS / 4)));
    }

    /** A node with another log directory keeps running. It has to be restarted to use the repaired one. */
    private void bringDown() {
        if (node().running()) {
            node().resume();
            node().kill();
        }
    }

    /** Repairs the disk. A node with an offline directory is restarted. */
    void end() {
        boolean failed = operator.diskFailed();
        if (error != null) {
            Episodes.Episode episode = error;
            error = null;
            episode.end();
        }
        if (failed) {
            bringDown();
        }
    }

    private SimDisk disk() {
        return server.node().disk();
    }

    private SimNode node() {
        return server.node();
    }
}
