package dev.seedlog.sim.oracle.deadline;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.oracle.response.WireTap;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the controller fences a broker that stops sending heartbeats (KIP-631), and that a quorum leader resigns
 * when it loses contact with the majority (KIP-595).
 */
final class ControllerDeadlines implements TimerWatch {

    private final ServerCluster cluster;
    private final Leaderships leaderships;
    private final Deadlines deadlines;
    private boolean hasDynamicVoters;

    ControllerDeadlines(ServerCluster cluster, Leaderships leaderships, Deadlines deadlines) {
        this.cluster = cluster;
        this.leaderships = leaderships;
        this.deadlines = deadlines;
        cluster.metadata().whenNewer(this::onMetadata);
    }

    private static Obligation fencing(int brokerId) {
        return new Obligation(Duty.FENCING, Subject.METADATA_LOG, brokerId);
    }

    private static Obligation resignation(String node) {
        return new Obligation(Duty.RESIGNATION, Subject.node(node), Subject.METADATA_LOG.name());
    }

    private void onMetadata(MetadataImage before, MetadataImage after) {
        if (before.cluster() == after.cluster()) {
            return;
        }
        for (BrokerImage was : before.cluster().brokers().values()) {
            BrokerImage is = after.cluster().broker(was.id());
            if (is == null || is.fenced() || is.epoch() != was.epoch()) {
                deadlines.discharge(fencing(was.id()));
            }
        }
        after.cluster().brokers().values().stream().filter(broker -> !broker.fenced())
                .forEach(broker -> deadlines.begin(fencing(broker.id()), () -> controllerOf(broker.id()),
                        controller -> controller.setting(BrokerConfigKeys.BROKER_SESSION_TIMEOUT_MS)));
    }

    /** A broker sends its heartbeats to the controller of its own process without the network, so they are unseen. */
    private @Nullable Leadership controllerOf(int brokerId) {
        Leadership controller = leaderships.controller();
        return controller == null || controller.server().id() == brokerId ? null : controller;
    }

    /**
     * A single voter stays leader without receiving fetches. A leader is therefore checked only if there are several
     * static voters, or once a successor has been elected.
     */
    @Override
    public void onEvent(ServerNode server, Event event) {
        if (event instanceof QuorumEvent.AppendedVoters) {
            hasDynamicVoters = true;
            deadlines.discharge(resignation(server.node().name()));
        } else if (event instanceof QuorumEvent.Elected elected && server.isOfHistory(cluster.metadata())) {
            boolean hasOtherVoters = !hasDynamicVoters && server.setting("controller.quorum.voters", "").contains(",");
            deadlines.discharge(resignation(server.node().name()));
            for (ServerNode each : cluster.nodes()) {
                Leadership claimed = leaderships.ofQuorum(each);
                if (claimed != null && (claimed.epoch() < elected.epoch() || each == server && hasOtherVoters)) {
                    deadlines.begin(resignation(each.node().name()), () -> leaderships.ofQuorum(each),
                            leader -> leader.setting(BrokerConfigKeys.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS) * 3 / 2);
                }
            }
        }
    }

    @Override
    public List<Obligation> renewedBy(WireTap.Received request) {
        if (request.message() instanceof BrokerHeartbeatRequest heartbeat) {
            return List.of(fencing(heartbeat.brokerId()));
        }
        boolean isFetch = request.api() == Api.FETCH || request.api() == Api.FETCH_SNAPSHOT;
        return isFetch && cluster.named(request.sender()).filter(ServerNode::isController).isPresent()
                ? List.of(resignation(request.receiver())) : List.of();
    }
}
