package dev.seedlog.server.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.NodeSaslConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.wire.sasl.DelegationTokenKey;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One shard's view of the node's SASL-enabled listeners. */
public final class SaslListeners {

    /** No listener has SASL. */
    public static final SaslListeners NONE = new SaslListeners(new TreeMap<>());

    private final Map<String, SaslListener> byName;

    private SaslListeners(Map<String, SaslListener> byName) {
        this.byName = byName;
    }

    /**
     * The listeners of a node.
     *
     * @param metadata has the credentials of SCRAM, and delegation tokens
     */
    public static SaslListeners of(NodeConfig config, ShardEnv env, MetadataView metadata) {
        ScramCredentials credentials = new ScramCredentials(env.clock(), metadata,
                DelegationTokenKey.of(config.config()));
        NodeSaslConfig sasl = config.sasl();
        Map<String, SaslListener> byName = new TreeMap<>();
        for (ListenerConfig listener : config.listeners()) {
            if (listener.protocol().hasSasl()) {
                byName.put(listener.name(),
                        new SaslListener(requireNonNull(sasl.listener(listener.name())), credentials,
                                env, env.random().fork("sasl-" + listener.name())));
            }
        }
        return new SaslListeners(byName);
    }

    /** Applies a new configuration for the same listeners to all future authentications. */
    public void configure(NodeSaslConfig next) {
        byName.forEach((name, listener) -> listener.configure(requireNonNull(next.listener(name))));
    }

    /** The listener with this name; null if it does not use SASL. */
    public @Nullable SaslListener find(String listenerName) {
        return byName.get(listenerName);
    }
}
