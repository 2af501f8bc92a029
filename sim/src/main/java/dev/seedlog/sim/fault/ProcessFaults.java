package dev.seedlog.sim.fault;

import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.Fault.Timing;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Kills, stops and pauses a simulated broker or controller process. */
final class ProcessFaults {

    private static final long PATIENCE_NANOS = 2_000 * FaultSite.MILLI;
    private static final long RARE_PATH_PATIENCE_NANOS = 20_000 * FaultSite.MILLI;
    /** A path that ran more often in a world is not rare. */
    private static final int MAX_RARE = 3;
    /** The time after a rare path in which a kill may hit its unflushed files. */
    private static final long AFTERMATH_NANOS = 20 * FaultSite.MILLI;
    private static final long STOP_PATIENCE_NANOS = 12_000 * FaultSite.MILLI;

    private final FaultSite site;
    private final ServerNode server;
    private final SimNode node;
    private final Operator operator;
    private final HostFaults machines;
    private boolean over;
    private int stopping;

    ProcessFaults(FaultSite site, ServerNode server, Operator operator, HostFaults machines) {
        this.site = site;
        this.server = server;
        this.node = server.node();
        this.operator = operator;
        this.machines = machines;
    }

    /** Cancels planned kills. A clean shutdown in progress ends now. */
    void end() {
        over = true;
        if (node.running() && node.incarnation() == stopping) {
            node.kill();
        }
    }

    FaultOutcome kill(long downNanos, Timing timing) {
        if (!node.running()) {
            return FaultOutcome.DOWN;
        }
        node.resume();
        return happen(downNanos, timing, () -> {
            node.kill();
            site.episodes().happened(FaultKind.KILL);
            return FaultOutcome.HIT;
        });
    }

    FaultOutcome cutPower(long downNanos, Timing timing) {
        if (!node.powered()) {
            return FaultOutcome.skipped("the host is already off");
        }
        node.resume();
        return happen(downNanos, timing, () -> machines.cutPower(server, FaultKind.POWER_CUT));
    }

    /**
     * Kills the process, and cuts the power soon after the restart: the new process has used data of the page cache
     * that was never flushed.
     */
    FaultOutcome cutPowerAfterRestart(RandomSource random) {
        if (!node.running()) {
            return FaultOutcome.DOWN;
        }
        int turns = random.nextInt(FaultSite.one(List.of(2, 10, 50), random));
        node.resume();
        node.kill();
        site.episodes().happened(FaultKind.KILL);
        operator.startLater(FaultSite.MILLI);
        var outcome = new FaultOutcome.Pending(FaultOutcome.incomplete("the new process wrote too little"));
        site.world().in(2 * FaultSite.MILLI, () -> cutPowerAfter(turns, node.incarnation(), outcome));
        return outcome;
    }

    private void cutPowerAfter(int writingTurns, int incarnation, FaultOutcome.Pending outcome) {
        node.inWritingTurn(() -> {
            if (writingTurns > 0) {
                cutPowerAfter(writingTurns - 1, incarnation, outcome);
            } else if (!over && node.incarnation() == incarnation) {
                outcome.set(machines.cutPower(server, FaultKind.POWER_CUT_AFTER_RESTART));
                operator.startLater(FaultSite.MILLI);
            }
        });
    }

    /** Kills the node now, during its next event loop iteration that writes to disk, or after a rare path. */
    private FaultOutcome happen(long downNanos, Timing timing, Supplier<FaultOutcome> death) {
        var outcome =
                new FaultOutcome.Pending(FaultOutcome.skipped("the fault phase ended before this fault was triggered"));
        if (!node.running() || timing == Timing.IMMEDIATE) {
            outcome.set(death.get());
            operator.startLater(downNanos);
            return outcome;
        }
        boolean[] happened = new boolean[1];
        Consumer<Runnable> once = note -> {
            if (!happened[0] && !over) {
                happened[0] = true;
                outcome.set(death.get());
                note.run();
                operator.startLater(downNanos);
            }
        };
        boolean afterRarePath = timing == Timing.AFTER_RARE_PATH;
        if (afterRarePath) {
            node.afterRarePath(MAX_RARE, AFTERMATH_NANOS, () -> once.accept(machines::diedAfterRarePath));
        } else {
            node.inWritingTurn(() -> once.accept(machines::diedInTurn));
        }
        site.world().in(afterRarePath ? RARE_PATH_PATIENCE_NANOS : PATIENCE_NANOS, () -> once.accept(() -> {}));
        return outcome;
    }

    /** Shuts the node down. It is killed after a timeout, as by a service manager. */
    FaultOutcome restart(long downNanos) {
        if (!node.running() || node.paused()) {
            return FaultOutcome.skipped("the process is down or paused");
        }
        int incarnation = node.incarnation();
        stopping = incarnation;
        node.stop();
        site.world().in(STOP_PATIENCE_NANOS, () -> {
            if (node.running() && node.incarnation() == incarnation && !over) {
                node.resume();
                node.kill();
            }
        });
        var outcome = new FaultOutcome.Pending(FaultOutcome.incomplete("no clean shutdown was observed"));
        startWhenStopped(incarnation, downNanos, outcome);
        return outcome;
    }

    private void startWhenStopped(int incarnation, long downNanos, FaultOutcome.Pending outcome) {
        site.world().in(downNanos, () -> {
            if (node.incarnation() == incarnation && !node.running()) {
                if (node.exitStatus() == 0 && node.fatalReason() == null) {
                    site.episodes().happened(FaultKind.CLEAN_RESTART);
                    outcome.set(FaultOutcome.HIT);
                }
                operator.start();
            } else if (node.incarnation() == incarnation && !over) {
                startWhenStopped(incarnation, downNanos, outcome);
            }
        });
    }

    static FaultOutcome pause(FaultKind kind, FaultSite site, SimNode who, long nanos) {
        if (!who.running() || who.paused()) {
            return FaultOutcome.skipped("the process is down or paused");
        }
        int incarnation = who.incarnation();
        who.pause();
        return site.episodes().begin(kind, nanos, () -> {
            if (who.incarnation() == incarnation) {
                who.resume();
            }
        });
    }
}
