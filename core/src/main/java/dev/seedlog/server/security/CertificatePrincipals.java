package dev.seedlog.server.security;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.SslConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.request.Principal;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Determines the principal of a client that authenticates with a TLS certificate instead of SASL. */
public final class CertificatePrincipals {

    /** No listener has TLS. */
    public static final CertificatePrincipals NONE = new CertificatePrincipals(new TreeMap<>());

    private static final String USER = "User";

    private final Map<String, SslPrincipalMapper> byListener;

    private CertificatePrincipals(Map<String, SslPrincipalMapper> byListener) {
        this.byListener = byListener;
    }

    /**
     * Reads the rules of the listeners with TLS.
     *
     * @throws dev.seedlog.base.config.ConfigException if they are malformed
     */
    public static CertificatePrincipals of(NodeConfig node) {
        Map<String, SslPrincipalMapper> byListener = new TreeMap<>();
        for (String listener : node.tlsListeners()) {
            Config config = node.config().forListener(listener);
            byListener.put(listener,
                    SslPrincipalMapper.parse(config.getRequiredString(SslConfigKeys.PRINCIPAL_MAPPING_RULES)));
        }
        return new CertificatePrincipals(byListener);
    }

    /** Whether the clients of a listener use TLS. */
    public boolean hasTls(String listener) {
        return byListener.containsKey(listener);
    }

    /**
     * The principal of a client.
     *
     * @param certificateName the distinguished name in the client's certificate
     * @return null if no rule matches, so that the client must be rejected
     */
    public @Nullable Principal of(String listener, @Nullable String certificateName) {
        SslPrincipalMapper mapper = byListener.get(listener);
        if (certificateName == null || mapper == null) {
            return Principal.ANONYMOUS;
        }
        String name = mapper.map(certificateName);
        return name == null ? null : new Principal(USER, name);
    }
}
