package dev.seedlog.sim.testcluster;

import dev.seedlog.sim.driver.RealClusterNode;

/** What a test can do to a broker. An action has no effect if the broker is already in the resulting state. */
enum BrokerAction {
    KILL("killed"),
    STOP("begins a controlled shutdown"),
    START("started"),
    PAUSE("paused"),
    RESUME("resumed"),
    ISOLATE("is cut off from the other brokers"),
    RECONNECT("is reconnected to the other brokers");

    private final String reportLine;

    BrokerAction(String reportLine) {
        this.reportLine = reportLine;
    }

    /** Performs the action, and records it in the history. Does not wait until a started broker is serving. */
    void apply(ControlledCluster cluster, RealClusterNode node) {
        synchronized (cluster) {
            if (this == PAUSE && !node.isRunning()) {
                throw new IllegalArgumentException("broker " + node.id() + " cannot be paused: it is not running");
            }
            if (this != ISOLATE && this != RECONNECT && node.isRunning() == (this == START)) {
                return;
            }
            cluster.history().addFault(TestHistory.nameOf(node), reportLine);
            switch (this) {
                case KILL -> node.kill();
                case STOP -> node.resume().stop();
                case START -> node.start();
                case PAUSE -> node.pause();
                case RESUME -> node.resume();
                case ISOLATE -> node.isolate();
                case RECONNECT -> node.heal();
            }
        }
    }
}
