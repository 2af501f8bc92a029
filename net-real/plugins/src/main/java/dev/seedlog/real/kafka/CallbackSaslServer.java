package dev.seedlog.real.kafka;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.PluginConfigKeys;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import dev.seedlog.real.plugin.PluginFailures;
import dev.seedlog.real.plugin.PluginSecrets;
import dev.seedlog.real.plugin.SaslServerSession;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

/** Runs Kafka's own PLAIN, SCRAM or OAUTHBEARER server with the user's server callback handler (KIP-86). */
final class CallbackSaslServer implements SaslPlugin {

    private static final Pattern PASSWORD = Pattern.compile("\0([^\0]++)\\z");
    private static final Pattern TOKEN = Pattern.compile("(?i)\1auth=(?:bearer )?([^\1]++)");
    private static final Pattern PROOF = Pattern.compile(",p=([^,]++)");

    private final String name;
    private final SaslMechanism mechanism;
    private final PluginInstances<AuthenticateCallbackHandler> handlers;

    CallbackSaslServer(PluginConfig config) {
        name = config.name();
        mechanism = requireNonNull(config.mechanism());
        handlers = new PluginInstances<>(
                () -> PluginClasses.callbackHandler(config, PluginConfigKeys.SERVER_CALLBACK_HANDLER));
    }

    @Override
    public SaslPlugin.Session start(String serverHost) throws PluginException {
        SaslServerFactory factory = switch (mechanism) {
            case PLAIN -> new PlainSaslServer.PlainSaslServerFactory();
            case OAUTHBEARER -> new OAuthBearerSaslServer.OAuthBearerSaslServerFactory();
            default -> new ScramSaslServer.ScramSaslServerFactory();
        };
        SessionCallbacks callbacks = new SessionCallbacks(handlers);
        try {
            return new ServerSession(callbacks,
                    factory.createSaslServer(mechanism.mechanismName(), "kafka", serverHost, Map.of(), callbacks));
        } catch (SaslException e) {
            throw PluginFailures.of(name, e);
        }
    }

    @Override
    public void close() {
        handlers.close();
    }

    /** Kafka's SASL servers quote malformed messages, and handlers may quote the password, token or SCRAM proof. */
    private PluginSecrets secretsIn(byte[] message) {
        String text = new String(message, StandardCharsets.UTF_8);
        PluginSecrets secrets = new PluginSecrets();
        secrets.add(text);
        Matcher credential = (switch (mechanism) {
            case PLAIN -> PASSWORD;
            case OAUTHBEARER -> TOKEN;
            default -> PROOF;
        }).matcher(text);
        if (credential.find()) {
            secrets.add(credential.group(1));
        }
        return secrets;
    }

    private final class ServerSession implements SaslServerSession {
        private final SessionCallbacks callbacks;
        private final SaslServer server;

        ServerSession(SessionCallbacks callbacks, SaslServer server) {
            this.callbacks = callbacks;
            this.server = server;
        }

        @Override
        public SaslServer server() {
            return server;
        }

        @Override
        public SaslPlugin.Step evaluate(byte[] message) throws PluginException {
            secretsIn(message).hideDuringCall();
            try {
                byte[] reply = callbacks.run(new Subject(), () -> server.evaluateResponse(message));
                return SaslPlugin.Step.of(reply, server.isComplete(), server.isComplete() ? identity() : null);
            } catch (SaslException | SaslAuthenticationException e) {
                PluginException details = PluginFailures.of(name, e);
                throw e.getCause() == null ? rejection() : details;
            }
        }

        private PluginException rejection() {
            return PluginException.failed("the " + name + " rejected the credentials");
        }

        private SaslPlugin.Identity identity() throws PluginException {
            String user = server.getAuthorizationID();
            if (user == null || user.isEmpty()) {
                throw PluginException.failed("the " + name + " returned no user name");
            }
            if (mechanism.isScram() && Boolean
                    .parseBoolean(String.valueOf(server.getNegotiatedProperty(ScramLoginModule.TOKEN_AUTH_CONFIG)))) {
                throw PluginException.failed("the " + name + " does not support delegation tokens");
            }
            Object expiry =
                    server.getNegotiatedProperty(
                            SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY);
            return new SaslPlugin.Identity(user, "", expiry instanceof Long millis ? millis : Long.MAX_VALUE);
        }
    }
}
