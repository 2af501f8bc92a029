package dev.seedlog.sim.plan;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.node.Topology;
import dev.seedlog.simworld.plugin.SimulatedIdentityProvider;
import dev.seedlog.simworld.plugin.SimulatedPlugins;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Configures inter-broker authentication on a dedicated listener. */
final class InterBrokerAuthentication {

    static final String LISTENER_KEY = "inter.broker.listener.name";
    static final Map<String, String> SETTINGS;

    private static final int PORT = 9095;

    static {
        Map<String, String> settings = new TreeMap<>();
        settings.put(LISTENER_KEY, "NODES");
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,NODES:SASL_PLAINTEXT");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("listener.name.nodes.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=node password=secret"
                        + " user_node=secret;");
        // Connections must re-authenticate when their session expires.
        settings.put("connections.max.reauth.ms", "20000");
        SETTINGS = Collections.unmodifiableMap(settings);
    }

    private InterBrokerAuthentication() {
    }

    /** Changes the mechanism in {@link #SETTINGS} to simulated Kerberos. */
    static void useKerberos(Map<String, String> settings) {
        settings.put("sasl.mechanism.inter.broker.protocol", "GSSAPI");
        settings.put("sasl.enabled.mechanisms", "GSSAPI");
        settings.put("listener.name.nodes.gssapi.sasl.jaas.config",
                SaslMechanism.GSSAPI.loginModule() + " required principal='node@" + SimulatedPlugins.REALM + "';");
    }

    /** Changes the mechanism in {@link #SETTINGS} to OAuth tokens from the simulated identity provider. */
    static void useOAuth(Map<String, String> settings) {
        settings.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        settings.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        settings.put("sasl.oauthbearer.token.endpoint.url", SimulatedIdentityProvider.TOKEN_URL);
        settings.putAll(SimulatedIdentityProvider.listenerSettings("nodes"));
    }

    static boolean usesOAuth(SimTopology topology) {
        return topology.replication().containsValue(SimulatedIdentityProvider.TOKEN_URL);
    }

    static Topology.Listener listener(String host) {
        return new Topology.Listener("NODES", new HostPort(host, PORT));
    }
}
