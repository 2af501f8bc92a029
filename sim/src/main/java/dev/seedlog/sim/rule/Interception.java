package dev.seedlog.sim.rule;

import dev.seedlog.env.Connection;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.MetadataImage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Applies fault rules to a test cluster's client connections, on real sockets or in the simulator. The brokers are
 * unchanged: only the network that they are given is wrapped, above TLS.
 *
 * @param metadata resolves topic ids; called on the brokers' event loops
 */
public record Interception(RuleSet rules, Supplier<MetadataImage> metadata, TrafficObserver observer) {

    /**
     * Wraps a broker's program.
     *
     * @param isFromApplication whether an accepted connection comes from the application, rather than from a node or
     *     from the test cluster's own clients
     */
    public NodeProgram applyTo(int brokerId, NodeProgram broker, Predicate<Connection> isFromApplication) {
        return broker.wrappedBy((env, control) -> new InterceptedNetwork(this, brokerId, env, isFromApplication)
                .createShard(broker, control));
    }
}
