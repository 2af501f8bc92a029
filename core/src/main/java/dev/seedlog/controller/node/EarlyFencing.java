package dev.seedlog.controller.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataRecord;

/**
 * Speeds up failover by fencing an apparently dead broker before its session expires. If the broker is actually alive,
 * the only cost should be a leader election, and the next heartbeat unfences it. The controller therefore waits for the
 * session to expire if:
 *
 * <ul>
 *   <li>the broker has sent a heartbeat since it appeared to be dead, is already fenced, or has restarted;
 *   <li>a broker was already fenced early within the last session timeout, because a network failure can make several
 *       brokers look dead; or
 *   <li>a partition would be left with no leader, or with a leader that may be missing acknowledged records.
 * </ul>
 */
public final class EarlyFencing {

    private final ControllerState controller;
    private final BrokerSessions sessions;

    public EarlyFencing(ControllerState controller) {
        this.controller = controller;
        this.sessions = controller.sessions();
    }

    /**
     * Decides whether to fence the broker.
     *
     * @param goneSinceNanos the last time the process was known to be alive
     */
    public Decision<MetadataRecord, Boolean> decide(int brokerId, long brokerEpoch, long goneSinceNanos,
            DecisionPoint at) {
        BrokerImage broker = controller.image().cluster().broker(brokerId);
        boolean fences = broker != null && broker.epoch() == brokerEpoch && !broker.fenced()
                && !sessions.heardSince(brokerId, goneSinceNanos) && sessions.mayFenceEarly(at.nowNanos())
                && !new LeadershipChanges(controller).costsMoreThanAnElection(brokerId);
        if (!fences) {
            return Decision.immediate(false);
        }
        sessions.fencedEarly(at.nowNanos());
        return Decision.splittable(
                new BrokerHeartbeatHandler(controller).fenceBroker(requireNonNull(broker), at), true);
    }
}
