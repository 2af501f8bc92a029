package dev.seedlog.cli;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.NodeSaslConfig;
import dev.seedlog.base.config.security.SaslClientConfig;
import dev.seedlog.base.config.security.SaslConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Arrays;

/**
 * Checks a node's OAUTHBEARER URLs against an allowlist. As in Kafka, whoever starts the process must allow each URL,
 * so that a configuration change cannot make the node read arbitrary files or URLs.
 */
final class AllowedUrls {

    static final String PROPERTY = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private AllowedUrls() {
    }

    /**
     * Checks all listeners, and the settings for authenticating to other nodes.
     *
     * @throws ConfigException if an address is not allowed, or is a file that cannot be read
     */
    static void check(NodeConfig config) {
        NodeSaslConfig authentications = config.sasl();
        for (ListenerConfig listener : config.listeners()) {
            SaslConfig sasl = authentications.listener(listener.name());
            if (sasl != null && sasl.tokens() != null) {
                check(sasl.tokens().keys().url(), "sasl.oauthbearer.jwks.endpoint.url");
            }
        }
        for (SaslClientConfig authentication : Arrays.asList(authentications.brokerAuthentication(),
                authentications.controllerAuthentication())) {
            if (authentication != null && authentication.tokens() != null) {
                check(authentication.tokens().address().url(), "sasl.oauthbearer.token.endpoint.url");
            }
        }
    }

    private static void check(String url, String key) {
        if (Arrays.stream(System.getProperty(PROPERTY, "").split(",")).map(String::strip).noneMatch(url::equals)) {
            throw new ConfigException("Invalid value '" + url + "' for configuration " + key + ": it is not in the"
                    + " system property " + PROPERTY + "; add it with SEEDLOG_OPTS=-D" + PROPERTY + "=" + url);
        }
        if (url.startsWith("file:") && !isReadable(url)) {
            throw new ConfigException("Invalid value '" + url + "' for configuration " + key
                    + ": there is no such file, or it is empty or cannot be read");
        }
    }

    private static boolean isReadable(String url) {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return in.read() >= 0;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
