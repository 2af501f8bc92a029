package dev.seedlog.base.config;

import org.jspecify.annotations.Nullable;

/**
 * The name and password with which a node logs in to other nodes, from {@code sasl.jaas.config}, or the source of its
 * token.
 *
 * @param mechanism the mechanism
 * @param username the name; null for OAUTHBEARER
 * @param password the password; null for OAUTHBEARER
 * @param tokens the source of tokens; null for other mechanisms
 */
public record NodeLogin(SaslMechanism mechanism, @Nullable String username, @Nullable String password,
        @Nullable TokenEndpoint tokens) {

    /**
     * Reads the login for a listener of other nodes.
     *
     * @param mechanismKey the key with the name of the mechanism
     * @param ofControllers whether controllers have the listener
     * @throws ConfigException if this node could not log in
     */
    static NodeLogin of(Config config, String listener, ConfigKey mechanismKey, boolean ofControllers) {
        Config own = config.forListener(listener);
        String name = own.getRequiredString(mechanismKey);
        SaslMechanism mechanism = SaslConfig.mechanism(own, mechanismKey, name, listener, ofControllers);
        Config ofMechanism = config.forMechanism(listener, name);
        JaasEntry entry = SaslConfig.login(config, ofMechanism, listener, mechanism);
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            return new NodeLogin(mechanism, null, null, TokenEndpoint.of(ofMechanism, entry, listener));
        }
        if (entry.username() == null || entry.password() == null) {
            throw new ConfigException("The listener " + listener + " is for nodes, so "
                    + BrokerConfigKeys.SASL_JAAS_CONFIG + " of " + name + " also needs username=\"NAME\" and"
                    + " password=\"PASSWORD\", with which this node logs in to others");
        }
        return new NodeLogin(mechanism, entry.username(), entry.password(), null);
    }

    /** Hides the password. */
    @Override
    public String toString() {
        return mechanism.mechanismName() + (tokens == null ? " as " + username : " with tokens from " + tokens);
    }
}
