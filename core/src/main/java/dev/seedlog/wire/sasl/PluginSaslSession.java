package dev.seedlog.wire.sasl;

import dev.seedlog.env.PluginCaller;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A shard's view of one SASL exchange that runs on a plugin's threads. Used by both clients and servers. */
public final class PluginSaslSession {

    private final PluginCaller<SaslPlugin> plugin;
    private PluginCaller.Pending pending = PluginCaller.Pending.NONE;
    private SaslPlugin.@Nullable Session session;

    private record Evaluated(SaslPlugin.Session session, SaslPlugin.Step step) {
    }

    public PluginSaslSession(PluginCaller<SaslPlugin> plugin) {
        this.plugin = plugin;
    }

    /** Passes the peer's next message to the plugin. The previous message must have been evaluated. */
    public void evaluate(String serverHost, byte[] message, Consumer<SaslPlugin.Step> onStep,
            Consumer<PluginException> onFailure) {
        SaslPlugin.Session existing = session;
        pending = plugin.call(sasl -> {
            SaslPlugin.Session current = existing == null ? sasl.start(serverHost) : existing;
            return new Evaluated(current, current.evaluate(message));
        }, result -> {
            session = result.session();
            onStep.accept(result.step());
        }, onFailure);
    }

    /** The plugin's session, which may only be used on plugin threads; null before the first step. */
    public SaslPlugin.@Nullable Session session() {
        return session;
    }

    /** Discards the result of the current step. */
    public void close() {
        pending.abandon();
    }
}
