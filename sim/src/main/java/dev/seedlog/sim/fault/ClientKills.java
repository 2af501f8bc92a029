package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.workload.client.KillableProgram;
import dev.seedlog.simworld.SimNode;
import java.util.Map;

/** Kills simulated clients and restarts them with their in-memory state lost. */
final class ClientKills {

    private final FaultSite site;
    private final Map<SimNode, KillableProgram> killable;

    ClientKills(FaultSite site, Map<SimNode, KillableProgram> killable) {
        this.site = site;
        this.killable = killable;
    }

    FaultOutcome kill(SimNode victim, long downNanos) {
        if (!victim.running() || !killable.containsKey(victim)) {
            return victim.running() ? FaultOutcome.skipped("this client cannot be killed") : FaultOutcome.DOWN;
        }
        victim.resume();
        victim.kill();
        requireNonNull(killable.get(victim)).died();
        site.episodes().happened(FaultKind.CLIENT_KILL);
        site.world().in(downNanos, () -> start(victim));
        return FaultOutcome.HIT;
    }

    /** Starts all stopped clients. */
    void end() {
        killable.keySet().forEach(this::start);
    }

    private void start(SimNode client) {
        if (!client.running()) {
            client.start(1, requireNonNull(killable.get(client)));
        }
    }
}
