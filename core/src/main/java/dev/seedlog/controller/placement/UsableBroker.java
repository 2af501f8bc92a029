package dev.seedlog.controller.placement;

import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.List;

/**
 * A broker that can get new replicas.
 *
 * @param id the broker id
 * @param rack the rack, or an empty string
 * @param fenced whether it is fenced; then it is only used if there are not enough others
 */
record UsableBroker(int id, String rack, boolean fenced) {

    /**
     * The brokers that can get new replicas, by id. Those in controlled shutdown or with only cordoned directories are
     * excluded.
     */
    static List<UsableBroker> of(ClusterImage cluster) {
        List<UsableBroker> usable = new ArrayList<>();
        for (BrokerImage broker : cluster.brokers().values()) {
            boolean shuttingDown = broker.inControlledShutdown() && !broker.fenced();
            boolean allCordoned = !broker.logDirs().isEmpty() && broker.cordonedLogDirs().containsAll(broker.logDirs());
            if (!shuttingDown && !allCordoned) {
                usable.add(new UsableBroker(broker.id(), broker.rack() == null ? "" : broker.rack(), broker.fenced()));
            }
        }
        return usable;
    }
}
