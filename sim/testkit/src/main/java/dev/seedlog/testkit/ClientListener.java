package dev.seedlog.testkit;

import java.util.Locale;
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

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required;";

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
            config.put("ssl.keystore.type", "PEM");
            config.put("ssl.keystore.key", LocalhostCertificate.get().key());
            config.put("ssl.keystore.certificate.chain", LocalhostCertificate.get().chain());
        }
        if (security.hasSasl()) {
            String prefix = "listener.name." + name().toLowerCase(Locale.ROOT);
            config.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
            config.put(prefix + ".plain.sasl.jaas.config", PLAIN + " user_test=\"test-secret\";");
            config.put(prefix + ".scram-sha-256.sasl.jaas.config", SCRAM);
            config.put(prefix + ".scram-sha-512.sasl.jaas.config", SCRAM);
        }
        return config;
    }

    Map<String, String> clientConfig() {
        Map<String, String> config = new TreeMap<>();
        config.put("security.protocol", security.name());
        if (security.hasTls()) {
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.certificates", LocalhostCertificate.get().authority());
        }
        if (security.hasSasl()) {
            config.put("sasl.mechanism", "PLAIN");
            config.put("sasl.jaas.config", PLAIN + " username=\"test\" password=\"test-secret\";");
        }
        return config;
    }
}
