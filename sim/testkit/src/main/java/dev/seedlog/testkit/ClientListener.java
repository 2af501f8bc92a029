package dev.seedlog.testkit;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The listener at which the application connects, with the matching settings of brokers and clients. It is named after
 * its protocol. The brokers and the kit use other listeners, so that its logins and limits do not hinder them.
 */
record ClientListener(Security security) {

    /** The principal of brokers and of the kit, and that of {@link #clientConfig} with SASL. */
    static final String SUPER_USERS = "User:ANONYMOUS;User:test";

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required;";

    String name() {
        return security.name();
    }

    /** All listeners of a broker, with this one on a port. The driver sends its requests to the first. */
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
