package dev.seedlog.specs.broker;

import dev.seedlog.sim.driver.SimulatedCluster;

/** The listeners of a single node whose clients must authenticate. */
public final class SingleNodeSaslListeners {

    private SingleNodeSaslListeners() {
    }

    /** Adds the listener {@code CLIENTS} with SASL at the node's address, and {@code NODES} without it. */
    public static SimulatedCluster.Builder addTo(SimulatedCluster.Builder builder) {
        String brokerListeners = "CLIENTS://broker:9092,NODES://broker:9094";
        return builder.config("listeners", brokerListeners + ",CONTROLLER://broker:9093")
                .config("advertised.listeners", brokerListeners)
                .config("listener.security.protocol.map", "CLIENTS:SASL_PLAINTEXT,NODES:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .config("inter.broker.listener.name", "NODES");
    }
}
