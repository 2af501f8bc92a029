package dev.seedlog.base.config.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a node uses to authenticate to other nodes: a user name and password from its
 * {@link LoginModules}, an OAUTHBEARER token endpoint, or a plugin.
 *
 * @param mechanism the mechanism
 * @param username the name; null for OAUTHBEARER and plugins
 * @param password the password; null for OAUTHBEARER and plugins
 * @param tokens the source of tokens; null for other mechanisms
 * @param plugin the plugin that authenticates, such as Kerberos; null if core runs the mechanism itself
 */
public record SaslClientConfig(SaslMechanism mechanism, @Nullable String username, @Nullable String password,
        @Nullable TokenEndpoint tokens, @Nullable PluginConfig plugin) {

    /**
     * Reads the credentials for connecting to a listener on other nodes.
     *
     * @param mechanismKey the key with the name of the mechanism
     * @throws ConfigException if this node could not authenticate
     */
    public static SaslClientConfig of(Config config, JaasFile file, String listener, ConfigKey mechanismKey) {
        Config own = config.forListener(listener);
        String name = own.getRequiredString(mechanismKey);
        SaslMechanism mechanism = SaslConfig.mechanism(config, file, listener, mechanismKey, name);
        LoginModules modules = LoginModules.of(config, file, listener, mechanism);
        PluginConfig plugin = PluginConfig.sasl(PluginConfig.Kind.SASL_CLIENT, config, listener, mechanism, modules);
        if (plugin != null) {
            return of(plugin);
        }
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            return new SaslClientConfig(mechanism, null, null,
                    TokenEndpoint.of(config.forMechanism(listener, name), modules.merged(mechanism), listener), null);
        }
        JaasEntry entry = modules.ownAuthentication().orElseThrow(() -> new ConfigException("The listener " + listener
                + " is used between nodes, so " + modules.source() + " also needs username=\"NAME\" and"
                + " password=\"PASSWORD\", which this node uses to authenticate with " + name));
        if (Boolean.parseBoolean(entry.options().get("tokenauth"))) {
            throw new ConfigException("Unsupported option tokenauth in " + modules.source() + ": nodes do not"
                    + " authenticate with delegation tokens; specify a user name and password");
        }
        return new SaslClientConfig(mechanism, entry.username(), entry.password(), null, null);
    }

    /** Credentials that a plugin supplies. */
    public static SaslClientConfig of(PluginConfig plugin) {
        return new SaslClientConfig(requireNonNull(plugin.mechanism()), null, null, null, plugin);
    }

    /** Hides the password. */
    @Override
    public String toString() {
        if (plugin != null) {
            return mechanism.mechanismName();
        }
        return mechanism.mechanismName() + (tokens == null ? " as " + username : " with tokens from " + tokens);
    }
}
