package dev.seedlog.real.kafka;

import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.PluginConfigKeys;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.PrincipalPlugin;
import dev.seedlog.env.plugin.VerifiedToken;
import dev.seedlog.real.plugin.SaslServerSession;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.jspecify.annotations.Nullable;

/** Runs a {@link KafkaPrincipalBuilder}. As in Kafka, connections never share an instance. */
final class PrincipalBuilderAdapter implements PrincipalPlugin {

    /** Principals are stored in the metadata log and kept for each connection. */
    private static final int MAX_PRINCIPAL_LENGTH = 8_192;

    private final String listener;
    private final String className;
    private final Map<String, Object> settings;

    PrincipalBuilderAdapter(PluginConfig config) {
        listener = config.listener();
        className = config.settings().getRequiredString(PluginConfigKeys.PRINCIPAL_BUILDER);
        settings = Collections.unmodifiableMap(PluginSettings.parsed(config));
        // Report an invalid configuration at startup.
        PluginInstances.close(newBuilder());
    }

    private KafkaPrincipalBuilder newBuilder() {
        KafkaPrincipalBuilder builder = PluginClasses.create(className, KafkaPrincipalBuilder.class);
        if (builder instanceof Configurable configurable) {
            configurable.configure(settings);
        }
        return builder;
    }

    @Override
    public String build(String clientAddress, @Nullable Object tlsSession, PrincipalPlugin.@Nullable SaslResult sasl)
            throws PluginException {
        KafkaPrincipalBuilder builder = newBuilder();
        try {
            KafkaPrincipal principal =
                    builder.build(context(InetAddress.getByName(clientAddress), (SSLSession) tlsSession, sasl));
            if (principal == null || principal.getPrincipalType().contains(":")
                    || principal.getPrincipalType().length() + principal.getName().length() > MAX_PRINCIPAL_LENGTH) {
                throw PluginException.failed(className + " returned no principal, or an invalid principal");
            }
            return principal.getPrincipalType() + ":" + principal.getName();
        } catch (UnknownHostException e) {
            throw PluginException.failed(clientAddress + " is not an IP address");
        } finally {
            PluginInstances.close(builder);
        }
    }

    private AuthenticationContext context(InetAddress client, @Nullable SSLSession tls,
            PrincipalPlugin.@Nullable SaslResult sasl) {
        if (sasl == null) {
            return tls == null ? new PlaintextAuthenticationContext(client, listener)
                    : new SslAuthenticationContext(tls, client, listener);
        }
        return new SaslAuthenticationContext(
                sasl.session() instanceof SaslServerSession session ? session.server() : new CompletedServer(sasl),
                tls == null ? SecurityProtocol.SASL_PLAINTEXT : SecurityProtocol.SASL_SSL, client, listener,
                Optional.ofNullable(tls));
    }

    /** Presents the result of a mechanism that Seedlog ran itself. */
    private record CompletedServer(PrincipalPlugin.SaslResult result) implements SaslServer {
        @Override
        public String getMechanismName() {
            return result.mechanism();
        }

        @Override
        public String getAuthorizationID() {
            return result.authorizationId();
        }

        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public @Nullable Object getNegotiatedProperty(String property) {
            VerifiedToken token = result.token();
            return token == null ? null : switch (property) {
                case "OAUTHBEARER.token" -> new BearerToken(token);
                case SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY -> token.expiresAtMillis();
                default -> null;
            };
        }

        @Override
        public byte[] evaluateResponse(byte[] response) {
            throw new IllegalStateException("authentication is complete");
        }

        @Override
        public byte[] unwrap(byte[] incoming, int offset, int length) {
            throw new IllegalStateException("no security layer was negotiated");
        }

        @Override
        public byte[] wrap(byte[] outgoing, int offset, int length) {
            throw new IllegalStateException("no security layer was negotiated");
        }

        @Override
        public void dispose() {
            // There is nothing to release.
        }
    }

    /** Presents a token that Seedlog has verified (KIP-255). */
    private record BearerToken(VerifiedToken token) implements OAuthBearerToken {
        @Override
        public String value() {
            return token.value();
        }

        @Override
        public Set<String> scope() {
            return Set.copyOf(token.scopes());
        }

        @Override
        public long lifetimeMs() {
            return token.expiresAtMillis();
        }

        @Override
        public String principalName() {
            return token.user();
        }

        @Override
        public Long startTimeMs() {
            return token.issuedAtMillis();
        }
    }
}
