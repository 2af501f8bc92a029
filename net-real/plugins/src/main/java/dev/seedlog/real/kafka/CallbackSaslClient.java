package dev.seedlog.real.kafka;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.PluginConfigKeys;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import dev.seedlog.real.plugin.PluginFailures;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;

/**
 * Authenticates this node to other nodes with the user's {@code sasl.login.callback.handler.class} or
 * {@code sasl.client.callback.handler.class}. As in Kafka, the node obtains its credentials at startup, and Kafka's
 * login class refreshes OAuth tokens in the background.
 */
final class CallbackSaslClient implements SaslPlugin {

    private final String name;
    private final String mechanism;
    private final AuthenticateCallbackHandler loginHandler;
    private final Login login;
    private final PluginInstances<AuthenticateCallbackHandler> handlers;

    CallbackSaslClient(PluginConfig config) {
        name = config.name();
        mechanism = requireNonNull(config.mechanism()).mechanismName();
        boolean usesTokens = config.mechanism() == SaslMechanism.OAUTHBEARER;
        handlers = new PluginInstances<>(() -> PluginClasses.callbackHandler(config,
                PluginConfigKeys.CLIENT_CALLBACK_HANDLER,
                usesTokens ? OAuthBearerSaslClientCallbackHandler::new : SaslClientCallbackHandler::new));
        loginHandler = PluginClasses.callbackHandler(config, PluginConfigKeys.LOGIN_CALLBACK_HANDLER,
                usesTokens ? OAuthBearerLoginCallbackHandler::new : AbstractLogin.DefaultLoginCallbackHandler::new);
        login = usesTokens ? new OAuthBearerRefreshingLogin() : new DefaultLogin();
        login.configure(PluginSettings.parsed(config), "KafkaServer", PluginSettings.modules(config), loginHandler);
        try {
            login.login();
        } catch (LoginException e) {
            throw new IllegalStateException("failed to obtain this node's credentials", e);
        }
    }

    @Override
    public SaslPlugin.Session start(String serverHost) throws PluginException {
        SessionCallbacks callbacks = new SessionCallbacks(handlers);
        // Kafka's login modules have registered the client factories of their mechanisms.
        SaslClient client = run(callbacks,
                () -> Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", serverHost, Map.of(), callbacks));
        return message -> run(callbacks,
                () -> SaslPlugin.Step.of(client.evaluateChallenge(message), client.isComplete(), null));
    }

    private <T> T run(SessionCallbacks callbacks, Callable<T> action) throws PluginException {
        try {
            return callbacks.run(login.subject(), action);
        } catch (SaslException e) {
            throw PluginFailures.of(name, e);
        }
    }

    @Override
    public void close() {
        login.close();
        PluginInstances.close(loginHandler);
        handlers.close();
    }
}
