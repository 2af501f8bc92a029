package dev.seedlog.server.sasl;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.KerberosNameRules;
import dev.seedlog.env.PluginCaller;
import dev.seedlog.env.plugin.SaslPlugin;
import dev.seedlog.wire.sasl.PluginSaslSession;
import org.jspecify.annotations.Nullable;

/** The server side of a SASL exchange that a plugin runs: Kerberos, or a mechanism with a custom callback handler. */
final class PluginExchange implements SaslExchange {

    private final PluginSaslSession session;
    private final SaslMechanism mechanism;
    private final String serverHost;
    private final @Nullable KerberosNameRules kerberosNames;
    private @Nullable String user;
    private @Nullable String pendingFailure;
    private long expiresAtMillis = NEVER;

    /**
     * @param kerberosNames null if the authorization id is used as it is
     */
    PluginExchange(PluginCaller<SaslPlugin> plugin, SaslMechanism mechanism, String serverHost,
            @Nullable KerberosNameRules kerberosNames) {
        this.mechanism = mechanism;
        this.session = new PluginSaslSession(plugin);
        this.serverHost = serverHost;
        this.kerberosNames = kerberosNames;
    }

    @Override
    public void evaluate(byte[] message, SaslExchange.Callback callback) {
        if (pendingFailure != null) {
            // Kafka's OAUTHBEARER server would accept additional tokens, without the delay that follows a failure.
            callback.onRejected(pendingFailure);
            return;
        }
        session.evaluate(serverHost, message, step -> onStep(step, callback), callback::onFailure);
    }

    private void onStep(SaslPlugin.Step step, SaslExchange.Callback callback) {
        SaslPlugin.Identity identity = step.identity();
        if (identity != null) {
            expiresAtMillis = identity.expiresAtMillis();
            user = kerberosNames == null ? identity.authorizationId()
                    : kerberosNames.userName(identity.authorizationId(), identity.defaultRealm());
            if (user == null) {
                callback.onRejected("sasl.kerberos.principal.to.local.rules does not map '" + identity.authorizationId()
                        + "' to a user name");
                return;
            }
        } else if (mechanism == SaslMechanism.OAUTHBEARER) {
            pendingFailure = "the callback handler rejected the token";
        }
        callback.onResponse(step.replyBytes());
    }

    @Override
    public void close() {
        session.close();
    }

    @Override
    public SaslPlugin.@Nullable Session pluginSession() {
        return session.session();
    }

    @Override
    public @Nullable String user() {
        return user;
    }

    @Override
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    @Override
    public @Nullable String pendingFailure() {
        return pendingFailure;
    }
}
