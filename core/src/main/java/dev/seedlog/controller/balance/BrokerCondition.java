package dev.seedlog.controller.balance;

import java.util.Locale;

/** The condition of a broker that decides its part in a plan. The first one that applies counts. */
enum BrokerCondition {
    /** The broker has replicas or is being removed, but has no registration. */
    UNREGISTERED,
    DECOMMISSIONING,
    MAINTENANCE,
    /** The broker has been silent for {@code seedlog.balancer.dead.broker.timeout.ms}. */
    DEAD,
    /** The broker is fenced or shuts down. */
    DOWN,
    /** All its log directories are cordoned. */
    CORDONED,
    UP;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
