package dev.seedlog.controller.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.controller.session.BrokerSessions;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;

/**
 * Fences a dead broker before its session expires. If the broker is alive after all, the only effect is a leader
 * election, and its next heartbeat unfences it. So this is not done
 * <ul>
 * <li>if the broker has sent a heartbeat since, is fenced already, or has restarted;
 * <li>for more than one broker within a session timeout, because a network failure may make several look dead;
 * <li>if a partition would lose its leader, or get one that may lack acknowledged records.
 * </ul>
 * In these cases the broker is fenced when its session expires.
 */
public final class EarlyFencing {

    private final MetadataImage image;
    private final ConfigSchema schema;
    private final BrokerSessions sessions;

    public EarlyFencing(MetadataImage image, ConfigSchema schema, BrokerSessions sessions) {
        this.image = image;
        this.schema = schema;
        this.sessions = sessions;
    }

    /**
     * Decides whether to fence the broker.
     *
     * @param goneSinceNanos the last time the process was known to be alive
     */
    public Decision<MetadataRecord, Boolean> decide(int brokerId, long brokerEpoch, long goneSinceNanos,
            DecisionPoint at) {
        BrokerImage broker = image.cluster().broker(brokerId);
        boolean fences = broker != null && broker.epoch() == brokerEpoch && !broker.fenced()
                && !sessions.heardSince(brokerId, goneSinceNanos) && sessions.mayFenceEarly(at.nowNanos())
                && !new LeadershipChanges(image, schema).costsMoreThanAnElection(brokerId);
        if (!fences) {
            return Decision.immediate(false);
        }
        sessions.fencedEarly(at.nowNanos());
        return Decision.splittable(
                new BrokerHeartbeatHandler(image, schema, sessions).fenceBroker(requireNonNull(broker), at), true);
    }
}
