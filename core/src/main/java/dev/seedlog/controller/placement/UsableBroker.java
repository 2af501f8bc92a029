package dev.seedlog.controller.placement;

import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;

/**
 * A broker that can get new replicas.
 *
 * @param id the broker id
 * @param rack the rack, or an empty string
 * @param fenced whether the broker is fenced; a fenced broker is used only if there are too few unfenced brokers
 */
record UsableBroker(int id, String rack, boolean fenced) {

    /**
     * The brokers that can get new replicas, by id. Those that shut down, are being decommissioned or have only
     * cordoned directories are excluded.
     */
    static List<UsableBroker> of(MetadataImage image) {
        return of(image, false);
    }

    /** Like {@link #of(MetadataImage)}, but a broker that shuts down already counts as fenced. */
    static List<UsableBroker> includingStopping(MetadataImage image) {
        return of(image, true);
    }

    private static List<UsableBroker> of(MetadataImage image, boolean includesStopping) {
        BalancerImage balancer = BalancerImage.of(image);
        List<UsableBroker> usable = new ArrayList<>();
        for (BrokerImage broker : image.cluster().brokers().values()) {
            boolean isExcluded = !includesStopping && broker.inControlledShutdown() && !broker.fenced();
            if (!isExcluded && !broker.isCordoned() && !balancer.isDecommissioning(broker.id())) {
                String rack = broker.rack() == null ? "" : broker.rack();
                usable.add(new UsableBroker(broker.id(), rack, !broker.isActive()));
            }
        }
        return usable;
    }
}
