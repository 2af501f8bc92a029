package dev.seedlog.testkit;

import dev.seedlog.sim.driver.BrokerCertificate;
import dev.seedlog.sim.driver.SaslSettings;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the broker and client settings for the listener that the application under test connects to. The listener is
 * named after its security protocol. Brokers and the test kit connect through other listeners, so that this listener's
 * authentication and limits do not affect them.
 */
record ClientListener(Security security) {

    /** The principal used by brokers and the test kit, and the SASL principal used by {@link #clientConfig}. */
    static final String SUPER_USERS = "User:ANONYMOUS;User:test";

    private static final String USER = "test";
    private static final String PASSWORD = "test-secret";

    String name() {
        return security.name();
    }

    /**
     * Returns a broker's {@code listeners} value, with the client listener on the given port. The cluster driver sends
     * its requests to the first listener.
     */
    String listenersWith(int port) {
        return "INTERNAL://localhost:0," + name() + "://localhost:" + port + ",CONTROLLER://localhost:0";
    }

    Map<String, String> brokerConfig() {
        Map<String, String> config = new TreeMap<>();
        config.put("listeners", listenersWith(0));
        config.put("listener.security.protocol.map",
                "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT," + name() + ":" + security);
        config.put("inter.broker.listener.name", "INTERNAL");
        if (security.hasTls()) {
            config.putAll(BrokerCertificate.localhost().brokerConfig());
        }
        if (security.hasSasl()) {
            config.putAll(SaslSettings.forClients(name(), Map.of(USER, PASSWORD)));
        }
        return config;
    }

    Map<String, String> clientConfig() {
        Map<String, String> config = new TreeMap<>();
        config.put("security.protocol", security.name());
        if (security.hasTls()) {
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.certificates", BrokerCertificate.localhost().authority());
        }
        if (security.hasSasl()) {
            config.put("sasl.mechanism", "PLAIN");
            config.put("sasl.jaas.config", SaslSettings.clientJaasConfig(USER, PASSWORD));
        }
        return config;
    }
}
