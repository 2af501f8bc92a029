package dev.seedlog.server.security;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.SslConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.request.Principal;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How each listener derives principals: from TLS certificates by mapping rules, or with a custom principal builder. */
public final class ListenerPrincipals {

    /** No listener has TLS or a principal builder. */
    public static final ListenerPrincipals NONE = new ListenerPrincipals(new TreeMap<>());

    private static final String USER = "User";

    private final Map<String, SslPrincipalMapper> byListener;
    private final Map<String, PluginConfig> builders = new TreeMap<>();

    private ListenerPrincipals(Map<String, SslPrincipalMapper> byListener) {
        this.byListener = byListener;
    }

    /**
     * Reads the rules of the listeners with TLS.
     *
     * @throws dev.seedlog.base.config.ConfigException if they are malformed
     */
    public static ListenerPrincipals of(NodeConfig node) {
        Map<String, SslPrincipalMapper> byListener = new TreeMap<>();
        for (String listener : node.tlsListeners()) {
            Config config = node.config().forListener(listener);
            byListener.put(listener,
                    SslPrincipalMapper.parse(config.getRequiredString(SslConfigKeys.PRINCIPAL_MAPPING_RULES)));
        }
        ListenerPrincipals principals = new ListenerPrincipals(byListener);
        for (ListenerConfig listener : node.listeners()) {
            PluginConfig builder = PluginConfig.principalBuilder(node.config(), listener.name());
            if (builder != null) {
                principals.builders.put(listener.name(), builder);
            }
        }
        return principals;
    }

    /** The custom principal builders, by listener name. */
    public Map<String, PluginConfig> builders() {
        return Collections.unmodifiableMap(builders);
    }

    /** Whether the clients of a listener use TLS. */
    public boolean hasTls(String listener) {
        return byListener.containsKey(listener);
    }

    /**
     * The principal of a client on a listener without SASL or a custom principal builder.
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
