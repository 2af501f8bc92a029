package dev.seedlog.controller.session;

import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.wire.ErrorCode;

/** Validates broker epochs. */
public final class BrokerEpochs {

    private BrokerEpochs() {
    }

    /**
     * The broker with this id and epoch.
     *
     * @throws RejectedException with STALE_BROKER_EPOCH if it is not registered, or with another epoch
     */
    public static BrokerImage require(ClusterImage cluster, int brokerId, long epoch) {
        BrokerImage broker = cluster.broker(brokerId);
        if (broker == null) {
            throw new RejectedException(ErrorCode.STALE_BROKER_EPOCH, "Broker " + brokerId + " is not registered.");
        }
        if (broker.epoch() != epoch) {
            throw new RejectedException(ErrorCode.STALE_BROKER_EPOCH, "Broker " + brokerId + " has epoch "
                    + broker.epoch() + ", not " + epoch + ".");
        }
        return broker;
    }
}
