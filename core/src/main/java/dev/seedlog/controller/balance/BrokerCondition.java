package dev.seedlog.controller.balance;

import java.util.Locale;

/** A broker's status, which determines how the reassignment planner treats it. The first matching constant applies. */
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
