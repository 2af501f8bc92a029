package dev.seedlog.sim.driver;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the broker settings that enable SASL on a test cluster's listeners. */
public final class SaslSettings {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required;";

    private SaslSettings() {
    }

    /**
     * Enables PLAIN and SCRAM for clients. SCRAM users are stored in the metadata, and must be created separately.
     *
     * @param passwords the passwords for PLAIN, by user name
     */
    public static Map<String, String> forClients(String listener, Map<String, String> passwords) {
        String users = new TreeMap<>(passwords).entrySet().stream()
                .map(user -> " user_" + user.getKey() + "=\"" + user.getValue() + "\"").collect(Collectors.joining());
        return Map.of("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                prefix(listener) + "plain.sasl.jaas.config", PLAIN + users + ";",
                prefix(listener) + "scram-sha-256.sasl.jaas.config", SCRAM,
                prefix(listener) + "scram-sha-512.sasl.jaas.config", SCRAM);
    }

    /** Makes the nodes authenticate with PLAIN on a broker or controller listener, which accepts only their user. */
    public static Map<String, String> forNodes(String listener, String user, String password) {
        return Map.of("sasl.mechanism.inter.broker.protocol", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
                prefix(listener) + "sasl.enabled.mechanisms", "PLAIN",
                prefix(listener) + "plain.sasl.jaas.config",
                credentials(user, password) + " user_" + user + "=\"" + password + "\";");
    }

    /** A Java client's {@code sasl.jaas.config} for PLAIN. */
    public static String clientJaasConfig(String user, String password) {
        return credentials(user, password) + ";";
    }

    private static String credentials(String user, String password) {
        return PLAIN + " username=\"" + user + "\" password=\"" + password + "\"";
    }

    private static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }
}
