package dev.seedlog.base.config.security;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.SslConfigKeys;

/**
 * The TLS configuration of a listener. It also applies to this node's outgoing connections to the listener of the same
 * name on other nodes.
 *
 * @param keyStore this node's key and certificates
 * @param trustStore the trusted certificates; the JDK's default trust store is used if none is set
 * @param clientAuthentication whether clients need a certificate
 * @param algorithms protocol versions and ciphers
 * @param verifiesHosts whether the certificate of another node must name its host
 * @param mayChangeDn whether a new certificate may have another distinguished name while the node runs
 * @param mayChangeSans whether a new certificate may drop subject alternative names of the old certificate while the
 *     node runs
 * @param peers the nodes that connect to each other over this listener, and so must trust each other's certificates
 */
public record TlsConfig(TlsStore keyStore, TlsStore trustStore, ClientAuthentication clientAuthentication,
        TlsAlgorithms algorithms, boolean verifiesHosts, boolean mayChangeDn, boolean mayChangeSans,
        Peers peers) {

    private static final String VERIFY_HOSTS = "https";

    /** Which nodes, if any, use a listener to connect to each other. */
    public enum Peers {
        /** Only clients use it. */
        NONE,
        /** It is a controller listener. */
        CONTROLLERS,
        /** It is the listener between brokers. */
        BROKERS
    }

    /**
     * Reads the configuration of a listener.
     *
     * @param config the configuration as the listener uses it, see {@link Config#forListener}
     * @throws ConfigException if settings contradict each other
     */
    public static TlsConfig of(Config config) {
        String identification = config.getString(SslConfigKeys.ENDPOINT_IDENTIFICATION_ALGORITHM);
        boolean verifies = VERIFY_HOSTS.equalsIgnoreCase(identification);
        if (!verifies && identification != null && !identification.isEmpty()) {
            throw config.invalid(SslConfigKeys.ENDPOINT_IDENTIFICATION_ALGORITHM, "it must be https or empty");
        }
        return new TlsConfig(TlsStore.ofKeys(config), TlsStore.ofTrusted(config), ClientAuthentication.of(config),
                TlsAlgorithms.of(config), verifies, config.getBoolean(SslConfigKeys.ALLOW_DN_CHANGES),
                config.getBoolean(SslConfigKeys.ALLOW_SAN_CHANGES), Peers.NONE);
    }

    /** The same configuration for a listener that connects nodes. */
    public TlsConfig connecting(Peers nodes) {
        return new TlsConfig(keyStore, trustStore, clientAuthentication, algorithms, verifiesHosts, mayChangeDn,
                mayChangeSans, nodes);
    }
}
