package dev.seedlog.sim.fault;

import dev.seedlog.base.Nanos;
import dev.seedlog.replica.BrokerSideRecovery;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.frame.Dialect;
import java.util.function.Consumer;

/**
 * Does what the guide asks of an operator if a partition waits under Kafka's controller ({@link BrokerSideRecovery}):
 * it restarts the active controller as a Seedlog node. It only acts on the broker's warning, so a partition that has no
 * leader for another reason still fails the run.
 */
final class WaitingPartitions {

    private static final String WARNING_PROBE = "replica.recovery.other-log-is-best";
    private static final long INTERVAL_NANOS = Nanos.ofSeconds(10);

    private final SimWorld world;
    private final ServerCluster cluster;
    private final Consumer<ServerNode> restart;

    WaitingPartitions(SimWorld world, ServerCluster cluster, Consumer<ServerNode> restart) {
        this.world = world;
        this.cluster = cluster;
        this.restart = restart;
    }

    /** Looks for new warnings until the run ends. */
    void watch() {
        long warnings = world.probes().count(WARNING_PROBE);
        world.in(INTERVAL_NANOS, () -> {
            if (world.probes().count(WARNING_PROBE) > warnings) {
                replaceActiveController();
            }
            watch();
        });
    }

    private void replaceActiveController() {
        for (ServerNode server : cluster.nodes()) {
            if (server.imitatesKafka() && server.isActiveController()) {
                server.speak(Dialect.SEEDLOG);
                restart.accept(server);
            }
        }
    }
}
