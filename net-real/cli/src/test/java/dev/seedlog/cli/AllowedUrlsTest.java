package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllowedUrlsTest {

    private static NodeConfig config(String... more) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        for (int i = 0; i < more.length; i += 2) {
            entries.add(new ConfigEntry(more[i], more[i + 1], "test"));
        }
        Map.of("listeners", "PLAINTEXT://:1,APPS://:2,CONTROLLER://:3", "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,APPS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT", "sasl.enabled.mechanisms",
                "OAUTHBEARER", "sasl.oauthbearer.jwks.endpoint.url", "https://login/keys",
                "sasl.oauthbearer.allow.unverified.issuer", "true")
                .forEach((name, value) -> entries.add(new ConfigEntry(name, value, "test")));
        return NodeConfig.of(Config.of(entries));
    }

    @AfterEach
    void forget() {
        System.clearProperty(AllowedUrls.PROPERTY);
    }

    @Test
    void theKeysOfTokensAreReadFromAllowedAddressesOnly() {
        System.setProperty(AllowedUrls.PROPERTY, "https://login/keys/other");
        String message = assertThrows(ConfigException.class, () -> AllowedUrls.check(config())).getMessage();
        assertTrue(message.contains(AllowedUrls.PROPERTY), message);
        System.setProperty(AllowedUrls.PROPERTY, "https://other,https://login/keys");
        AllowedUrls.check(config());
    }

    @Test
    void theTokenOfTheNodeIsReadFromAnAllowedAddressOnly(@TempDir Path folder) throws IOException {
        Path token = folder.resolve("token");
        NodeConfig config = config("inter.broker.listener.name", "APPS", "sasl.mechanism.inter.broker.protocol",
                "OAUTHBEARER", "sasl.oauthbearer.token.endpoint.url", token.toUri().toString());
        System.setProperty(AllowedUrls.PROPERTY, "https://login/keys");
        String message = assertThrows(ConfigException.class, () -> AllowedUrls.check(config)).getMessage();
        assertTrue(message.contains("sasl.oauthbearer.token.endpoint.url"), message);
        System.setProperty(AllowedUrls.PROPERTY, token.toUri() + ", https://login/keys");
        message = assertThrows(ConfigException.class, () -> AllowedUrls.check(config)).getMessage();
        assertTrue(message.contains("there is no such file"), message);
        Files.writeString(token, "a.b.c");
        AllowedUrls.check(config);
    }
}
