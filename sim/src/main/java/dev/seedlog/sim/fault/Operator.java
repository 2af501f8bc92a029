package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.simworld.SimDisk;
import dev.seedlog.simworld.SimNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a stopped node, replaces disks after failed flushes, and detects whether the node has stopped without a
 * reason.
 */
public final class Operator {

    private static final int FAILURE_STATUS = 5;
    private static final int KILLED_STATUS = 137;
    /** A little less than {@code initial.broker.registration.timeout.ms}, because the node's clock may be fast. */
    private static final long REGISTRATION_NANOS = 50_000 * FaultSite.MILLI;

    private final ServerNode server;
    private final FaultSite site;
    private final FaultBudget budget;
    private long errorsAtStart;
    private long startedAtNanos;
    private int judgedIncarnation;
    private @Nullable Violation gaveUp;
    private Runnable beforeStart = () -> {};

    Operator(ServerNode server, FaultSite site, FaultBudget budget) {
        this.server = server;
        this.site = site;
        this.budget = budget;
    }

    /** Sets an action to run before each start. */
    void beforeStart(Runnable action) {
        beforeStart = action;
    }

    /** Starts the node if it is stopped. After a failed flush, the disk is replaced first. */
    void start() {
        watch();
        if (!node().running()) {
            beforeStart.run();
            if (disk().faults().flushesFailed()) {
                budget.diskReplaced(server);
                disk().replace();
            }
            errorsAtStart = disk().faults().failed();
            startedAtNanos = site.world().nowNanos();
            server.start();
        }
    }

    /** Starts the node after a delay, if it is stopped then. */
    void startLater(long nanos) {
        site.world().in(nanos, this::start);
    }

    /** Kills the node, even if it is paused, and starts it again soon. */
    public void restart() {
        node().resume();
        node().kill();
        startLater(FaultSite.MILLI);
    }

    /** Whether a disk operation has failed since the node's last start. */
    boolean diskFailed() {
        return disk().faults().failed() > errorsAtStart;
    }

    /** Checks whether the node has stopped without a reason. */
    void watch() {
        SimNode node = node();
        if (node.running() || node.fatalReason() == null || node.incarnation() == judgedIncarnation) {
            return;
        }
        judgedIncarnation = node.incarnation();
        // The node may have been killed while it was stopping by itself.
        boolean excused = (diskFailed() || foundNoController())
                && (node.exitStatus() == FAILURE_STATUS || node.exitStatus() == KILLED_STATUS);
        if (!excused && gaveUp == null) {
            gaveUp = new Violation("node-exit", "the node stopped with status " + node.exitStatus() + ": "
                    + node.fatalReason(), site.world().nowNanos(),
                    List.of("its start number " + node.incarnation() + ", errors of its disk since then: "
                            + (disk().faults().failed() - errorsAtStart)));
        }
    }

    /** Whether faults may have prevented the registration for the whole timeout. */
    private boolean foundNoController() {
        return requireNonNull(node().fatalReason())
                .contains(BrokerConfigKeys.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS.name())
                && site.world().nowNanos() - startedAtNanos > REGISTRATION_NANOS;
    }

    /** The violation if the node has stopped without a reason. */
    @Nullable Violation gaveUp() {
        watch();
        return gaveUp;
    }

    private SimNode node() {
        return server.node();
    }

    private SimDisk disk() {
        return server.node().disk();
    }
}
