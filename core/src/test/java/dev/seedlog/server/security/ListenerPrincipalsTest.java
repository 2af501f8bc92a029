package dev.seedlog.server.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.request.Principal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The principals of clients with certificates. */
class ListenerPrincipalsTest {

    @Test
    void eachListenerHasItsRules() {
        ListenerPrincipals principals = ListenerPrincipals.of(node("listeners",
                "INSIDE://:1,OUTSIDE://:2,CONTROLLER://:3", "listener.security.protocol.map",
                "INSIDE:SSL,OUTSIDE:SSL,CONTROLLER:PLAINTEXT", "ssl.keystore.type", "PEM", "ssl.keystore.key", "x",
                "ssl.keystore.certificate.chain", "y",
                "listener.name.outside.ssl.principal.mapping.rules", "RULE:^CN=(\\w+),.*$/$1/L"));
        assertEquals(new Principal("User", "CN=Alice,O=Org"), principals.of("INSIDE", "CN=Alice,O=Org"));
        assertEquals(new Principal("User", "alice"), principals.of("OUTSIDE", "CN=Alice,O=Org"));
        assertNull(principals.of("OUTSIDE", "O=Org"), "a client without a name");
        assertEquals(Principal.ANONYMOUS, principals.of("OUTSIDE", null));
        assertEquals(Principal.ANONYMOUS, principals.of("CONTROLLER", null));
    }

    @Test
    void aRuleWithAnInvalidPatternIsRejected() {
        assertTrue(assertThrows(ConfigException.class, () -> SslPrincipalMapper.parse("RULE:^CN=(.*/$1/"))
                .getMessage().contains("'^CN=(.*' is not a valid regular expression"));
    }

    private static NodeConfig node(String... settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        for (int i = 0; i < settings.length; i += 2) {
            entries.add(new ConfigEntry(settings[i], settings[i + 1], "test"));
        }
        return NodeConfig.of(Config.of(entries));
    }
}
