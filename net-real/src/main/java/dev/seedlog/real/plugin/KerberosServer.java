package dev.seedlog.real.plugin;

import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import java.util.Map;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/**
 * The server side of SASL/GSSAPI (RFC 4752). Service tickets are verified with the keytab alone, so clients that have a
 * ticket can authenticate while the KDC is down. As in Kafka, no SASL security layer is negotiated; use TLS instead.
 */
final class KerberosServer implements SaslPlugin {

    /** Errors that can go away when the client tries again. Kafka also treats them as retriable. */
    private static final Pattern TRANSIENT = Pattern.compile("Request is a replay|not yet valid");

    private final Subject subject;
    private final String serviceName;
    private final String defaultRealm = defaultRealm();

    KerberosServer(PluginConfig config) throws PluginException {
        subject = new KerberosLogin(config.modules().get(0).options()).loadKeytab();
        String principal = subject.getPrincipals(KerberosPrincipal.class).iterator().next().getName();
        if (principal.indexOf('/') < 0) {
            throw PluginException.failed("the principal " + principal + " must have the form SERVICE/HOST@REALM");
        }
        serviceName = principal.substring(0, principal.indexOf('/'));
    }

    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException noDefaultRealm) {
            return "";
        }
    }

    @Override
    public SaslPlugin.Session start(String serverHost) throws PluginException {
        try {
            // Without a host name, the JDK accepts tickets for the subject's principal, and needs no DNS lookup.
            return new ServerSession(JaasModules.runAs(subject,
                    () -> Sasl.createSaslServer("GSSAPI", serviceName, null, Map.of(), KerberosServer::authorize)));
        } catch (SaslException e) {
            throw PluginException.retriable(KerberosLogin.explain(e));
        }
    }

    /** A client always acts as its own principal, whatever authorization id it asks for. */
    private static void authorize(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof AuthorizeCallback request)) {
                throw new UnsupportedCallbackException(callback);
            }
            request.setAuthorized(true);
            request.setAuthorizedID(request.getAuthenticationID());
        }
    }

    private final class ServerSession implements SaslServerSession {
        private final SaslServer server;

        ServerSession(SaslServer server) {
            this.server = server;
        }

        @Override
        public SaslServer server() {
            return server;
        }

        @Override
        public SaslPlugin.Step evaluate(byte[] message) throws PluginException {
            GssTokens.requireSafe(message);
            try {
                byte[] reply = JaasModules.runAs(subject, () -> server.evaluateResponse(message));
                // As in Kafka, a connection outlives its ticket unless connections.max.reauth.ms is set.
                return SaslPlugin.Step.of(reply, server.isComplete(), !server.isComplete() ? null
                        : new SaslPlugin.Identity(server.getAuthorizationID(), defaultRealm, Long.MAX_VALUE));
            } catch (SaslException e) {
                String reason = KerberosLogin.explain(e);
                throw TRANSIENT.matcher(reason).find() ? PluginException.retriable(reason)
                        : PluginException.failed(reason);
            }
        }
    }
}
