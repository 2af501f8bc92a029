package dev.seedlog.wire.sasl;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.PluginCaller;
import dev.seedlog.env.plugin.SaslPlugin;
import org.jspecify.annotations.Nullable;

/** The client side of a SASL exchange that a plugin runs, such as Kerberos. */
final class PluginSaslClient implements SaslClient {

    private final PluginSaslSession session;
    @LateInit
    private String serverHost;
    @LateInit
    private Progress progress;
    /** The server's message that the plugin has not been given yet. The exchange starts with an empty message. */
    private byte @Nullable [] challenge = new byte[0];
    /** The plugin's response to the latest challenge; null while the plugin is working on it. */
    private SaslPlugin.@Nullable Step step;

    PluginSaslClient(PluginCaller<SaslPlugin> plugin) {
        this.session = new PluginSaslSession(plugin);
    }

    @Override
    public void attach(String host, Progress listener) {
        serverHost = host;
        progress = listener;
    }

    @Override
    public void receive(byte[] message) throws SaslException {
        if (step == null) {
            throw new SaslException("the server sent an unexpected response");
        }
        if (step.isComplete()) {
            // The server has accepted the last message.
            step = SaslPlugin.Step.of(null, true, null);
        } else {
            step = null;
            challenge = message;
        }
    }

    @Override
    public boolean compute() {
        if (challenge != null) {
            session.evaluate(serverHost, challenge, result -> {
                step = result;
                progress.onReady();
            }, failure -> progress.onFailed(String.valueOf(failure.getMessage())));
            challenge = null;
        }
        return step != null;
    }

    @Override
    public long pauseNanos() {
        return UNTIL_NOTIFIED;
    }

    @Override
    public byte @Nullable [] next() {
        SaslPlugin.Step ready = requireNonNull(step);
        return ready.isComplete() && ready.reply() == null ? null : ready.replyBytes();
    }

    @Override
    public void close() {
        session.close();
    }
}
