package dev.seedlog.sim.fault;

import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.RandomSource;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.SimNode;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs an operator's command on a stopped node. Kills, power failures and disk errors can interrupt the command, so the
 * operator repeats it until it succeeds. As for a node, an error exit without a disk error is a violation.
 */
record OfflineTools(FaultSite site, List<NodeFaults> nodes, HostFaults hosts) {

    private static final long POLL_NANOS = 50 * FaultSite.MILLI;
    private static final int INTERRUPTED_ONE_IN = 3;
    private static final int MAX_WRITING_TURNS = 16;

    /** Kills a node, and keeps it stopped until {@link #start}. */
    void stop(ServerNode server) {
        server.setKeptStopped(true);
        server.node().resume();
        server.node().kill();
    }

    void start(ServerNode server) {
        server.setKeptStopped(false);
        operatorOf(server).start();
    }

    /** Runs a command, even after fault injection has ended. Some attempts are interrupted on purpose. */
    void run(ServerNode server, NodeProgram command, RandomSource random, Runnable onSuccess) {
        SimNode node = server.node();
        Operator operator = operatorOf(server);
        operator.runTool(command);
        if (random.nextInt(INTERRUPTED_ONE_IN) == 0) {
            interrupt(server, random.nextInt(1 + random.nextInt(MAX_WRITING_TURNS)));
        }
        await(() -> !node.running(), () -> {
            if (node.exitStatus() == 0 && node.fatalReason() == null) {
                onSuccess.run();
            } else if (node.fatalReason() == null || operator.diskFailed()) {
                run(server, command, random, onSuccess);
            }
        });
    }

    private void interrupt(ServerNode server, int writingTurns) {
        server.node().inWritingTurn(() -> {
            if (writingTurns > 0) {
                interrupt(server, writingTurns - 1);
            } else if (server.node().running()) {
                hosts.cutPower(server, FaultKind.POWER_CUT);
            }
        });
    }

    /** Polls a condition, even after fault injection has ended. */
    void await(BooleanSupplier condition, Runnable action) {
        site.world().in(POLL_NANOS, () -> {
            if (condition.getAsBoolean()) {
                action.run();
            } else {
                await(condition, action);
            }
        });
    }

    private Operator operatorOf(ServerNode server) {
        return nodes.get(site.nodes().indexOf(server.node())).operator();
    }
}
