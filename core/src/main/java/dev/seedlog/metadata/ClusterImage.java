package dev.seedlog.metadata;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The registered nodes.
 *
 * @param brokers the brokers by id
 * @param controllers the controllers by id
 */
public record ClusterImage(TreePMap<Integer, BrokerImage> brokers,
        TreePMap<Integer, ControllerImage> controllers) {

    /** No nodes. */
    public static final ClusterImage EMPTY = new ClusterImage(TreePMap.empty(), TreePMap.empty());

    /** A broker. */
    public @Nullable BrokerImage broker(int id) {
        return brokers.get(id);
    }

    /** Whether a broker is registered, not fenced and not shutting down. */
    public boolean isActive(int brokerId) {
        BrokerImage broker = brokers.get(brokerId);
        return broker != null && broker.isActive();
    }

    /** The epoch of a broker; -1 if it is not registered. */
    public long brokerEpoch(int brokerId) {
        BrokerImage broker = brokers.get(brokerId);
        return broker == null ? -1 : broker.epoch();
    }

    ClusterImage with(BrokerImage broker) {
        return new ClusterImage(brokers.plus(broker.id(), broker), controllers);
    }

    ClusterImage withoutBroker(int id) {
        return new ClusterImage(brokers.minus(id), controllers);
    }

    ClusterImage withoutController(int id) {
        return new ClusterImage(brokers, controllers.minus(id));
    }

    ClusterImage with(ControllerImage controller) {
        return new ClusterImage(brokers, controllers.plus(controller.id(), controller));
    }
}
