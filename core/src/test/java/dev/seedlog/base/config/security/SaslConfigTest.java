package dev.seedlog.base.config.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.NodeSaslConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SaslConfigTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";

    private static final String TOKENS =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";

    private static NodeConfig node(String... settings) {
        return node(JaasFile.NONE, settings);
    }

    private static NodeConfig node(JaasFile file, String... settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        entries.add(new ConfigEntry("listeners", "PLAINTEXT://:1,CONTROLLER://:2,SASL_PLAINTEXT://:3", "test"));
        entries.add(new ConfigEntry("listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT", "test"));
        for (int i = 0; i < settings.length; i += 2) {
            entries.add(new ConfigEntry(settings[i], settings[i + 1], "test"));
        }
        return NodeConfig.withoutSasl(Config.of(entries)).withSasl(file);
    }

    private static String problem(String... settings) {
        return assertThrows(ConfigException.class, () -> node(settings)).getMessage();
    }

    @Test
    void kerberosIsTheDefaultAndNeedsALoginModule() {
        assertTrue(problem().contains("'GSSAPI' for configuration sasl.enabled.mechanisms"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"principal.builder.class", "create.topic.policy.class.name",
        "alter.config.policy.class.name", "sasl.login.callback.handler.class", "sasl.client.callback.handler.class",
        "listener.name.sasl_plaintext.scram-sha-256.sasl.server.callback.handler.class",
        "listener.name.plaintext.oauthbearer.sasl.server.callback.handler.class"})
    void anUnrelatedPluginDoesNotVerifyCredentials(String key) {
        SaslConfig sasl = node(key, "org.example.Plugin", "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512,OAUTHBEARER",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_a=1;",
                "sasl.oauthbearer.jwks.endpoint.url", "file:/keys", "sasl.oauthbearer.expected.issuer", "ours")
                .sasl().listener("SASL_PLAINTEXT");
        assertEquals(Map.of(), sasl.plugins());
        assertEquals("ours", sasl.tokens().issuer());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "pla\u0131n"})
    void aMechanismPrefixHasOnlyOneSpelling(String mechanism) {
        assertTrue(problem("listener.name.sasl_plaintext." + mechanism + ".connections.max.reauth.ms", "1")
                .contains("Invalid configuration name"));
    }

    @Test
    void aListenerHasUsersForEachMechanism() {
        SaslConfig sasl = node("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512", "sasl.jaas.config",
                PLAIN + "user_a=1;").sasl().listener("SASL_PLAINTEXT");
        assertEquals(List.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_512), sasl.mechanisms());
        assertEquals(Map.of("a", "1"), sasl.users());
    }

    @Test
    void saslClientsNeedACertificateOnlyIfTheirListenerRequiresOne() {
        List<String> settings = new ArrayList<>(List.of("listener.security.protocol.map",
                "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_SSL", "ssl.keystore.type", "PEM",
                "ssl.keystore.location", "node.pem", "sasl.enabled.mechanisms", "SCRAM-SHA-256", "ssl.client.auth",
                "required"));
        NodeConfig node = node(settings.toArray(String[]::new));
        assertEquals(ClientAuthentication.REQUIRED, node.tls(node.config(), "PLAINTEXT").clientAuthentication());
        assertEquals(ClientAuthentication.NONE, node.tls(node.config(), "SASL_PLAINTEXT").clientAuthentication());
        settings.addAll(List.of("listener.name.sasl_plaintext.ssl.client.auth", "required"));
        node = node(settings.toArray(String[]::new));
        assertEquals(ClientAuthentication.REQUIRED, node.tls(node.config(), "SASL_PLAINTEXT").clientAuthentication());
    }

    @Test
    void plainNeedsUsers() {
        assertTrue(problem("sasl.enabled.mechanisms", "PLAIN")
                .contains("listener.name.sasl_plaintext.plain.sasl.jaas.config"));
    }

    @Test
    void aLoginModuleOfAnotherMechanismIsRejected() {
        String message = problem("sasl.enabled.mechanisms", "PLAIN", "sasl.jaas.config", SCRAM + "password=secret;");
        assertTrue(message.contains(" as " + PLAIN.split(" ")[0]), message);
        assertTrue(!message.contains("secret"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sasl.server.callback.handler.class", "sasl.login.class",
        "sasl.oauthbearer.jwt.validator.class",
        "listener.name.sasl_plaintext.sasl.server.callback.handler.class",
        "listener.name.sasl_plaintext.plian.sasl.server.callback.handler.class"})
    void unsupportedPluginsPreventStartup(String key) {
        String message = problem("sasl.enabled.mechanisms", "PLAIN", "sasl.jaas.config", PLAIN + "user_a=1;", key,
                "com.example.Handler");
        assertTrue(message.contains(key), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.enabled.protocols", "ssl.cipher.suites"})
    void optionsOfLoginModulesWithoutAnEffectAreRejected(String option) {
        String message = problem("sasl.enabled.mechanisms", "OAUTHBEARER", "sasl.oauthbearer.jwks.endpoint.url",
                "https://login/keys", "sasl.jaas.config", TOKENS + option + "=secret;");
        assertTrue(message.contains("sasl.jaas.config") && message.contains(option), message);
    }

    /** Kafka's login module needs the option to start, also on a listener that verifies signatures. */
    @Test
    void optionsForUnsignedTokensDoNotAllowSuchTokens() {
        String[] settings = {"sasl.enabled.mechanisms", "OAUTHBEARER", "sasl.jaas.config",
            TOKENS + "unsecuredLoginStringClaim_sub=unused;", "sasl.oauthbearer.expected.issuer", "",
            "sasl.oauthbearer.jwks.endpoint.url", "https://login/keys",
            "sasl.oauthbearer.allow.unverified.issuer", "true"};
        assertNull(node(settings).sasl().listener("SASL_PLAINTEXT").tokens().issuer());
        settings[7] = "";
        assertTrue(problem(settings).contains("tokens without a signature are not accepted"));
    }

    @Test
    void anExpectedIssuerIsRequiredUnlessItIsWaived() {
        String[] settings = {"sasl.enabled.mechanisms", "OAUTHBEARER", "sasl.jaas.config", TOKENS + ";",
            "sasl.oauthbearer.jwks.endpoint.url", "https://login/keys", "sasl.oauthbearer.allow.unverified.issuer",
            "false"};
        assertTrue(problem(settings).contains("sasl.oauthbearer.expected.issuer"));
        settings[7] = "true";
        assertNull(node(settings).sasl().listener("SASL_PLAINTEXT").tokens().issuer());
    }

    @Test
    void severalControllersCannotAuthenticateToEachOtherWithScram() {
        String[] settings = {"listener.security.protocol.map",
            "CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:PLAINTEXT", "sasl.enabled.mechanisms",
            "SCRAM-SHA-256,PLAIN", "sasl.jaas.config", PLAIN + "username=a password=1 user_a=1;",
            "controller.quorum.voters", "1@a:2,2@b:2", "sasl.mechanism.controller.protocol", "PLAIN"};
        assertEquals(2, node(settings).sasl().listener("CONTROLLER").mechanisms().size());
        settings[9] = "SCRAM-SHA-256";
        assertTrue(problem(settings).contains("SCRAM credentials are stored in the metadata log"));
    }

    @Test
    void modulesHaveKafkasOrderOfPrecedence() {
        Map<String, List<JaasEntry>> sections = new TreeMap<>();
        List<String> settings = new ArrayList<>(List.of("sasl.enabled.mechanisms", "PLAIN", "sasl.jaas.config",
                PLAIN + "user_common=1;"));
        Supplier<Set<String>> users = () -> node(name -> sections.getOrDefault(name, List.of()),
                settings.toArray(String[]::new)).sasl().listener("SASL_PLAINTEXT").users().keySet();
        assertEquals(Set.of("common"), users.get());
        sections.put("KafkaServer", List.of(JaasEntry.parse(PLAIN + "user_server=1;")));
        assertEquals(Set.of("server"), users.get());
        sections.put("sasl_plaintext.KafkaServer", List.of(JaasEntry.parse(PLAIN + "user_listener=1;")));
        assertEquals(Set.of("listener"), users.get());
        settings.addAll(List.of("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_mechanism=1;"));
        assertEquals(Set.of("mechanism"), users.get());
    }

    @Test
    void aSectionHasSeveralModules() {
        List<JaasEntry> modules = new ArrayList<>(List.of(JaasEntry.parse(SCRAM + "username=a password=1 user_c=3;"),
                JaasEntry.parse(PLAIN + "username=b password=2 user_a=1;"),
                JaasEntry.parse(PLAIN + "user_a=other user_b=2;")));
        String[] settings = {"inter.broker.listener.name", "SASL_PLAINTEXT", "sasl.enabled.mechanisms",
            "PLAIN,SCRAM-SHA-256", "sasl.mechanism.inter.broker.protocol", "PLAIN"};
        NodeSaslConfig sasl = node(name -> modules, settings).sasl();
        assertEquals(Map.of("a", "1", "b", "2"), sasl.listener("SASL_PLAINTEXT").users());
        assertEquals("PLAIN as a", sasl.brokerAuthentication().toString());
        modules.add(JaasEntry.parse("com.example.LdapLoginModule required;"));
        String why = assertThrows(ConfigException.class, () -> node(name -> modules, settings)).getMessage();
        assertTrue(why.contains("com.example.LdapLoginModule in the section sasl_plaintext.KafkaServer"), why);
    }

    @Test
    void aNodeNeedsAPasswordForOtherNodes() {
        String[] settings = {"inter.broker.listener.name", "SASL_PLAINTEXT", "sasl.enabled.mechanisms", "PLAIN",
            "sasl.jaas.config", PLAIN + "user_a=1;", "sasl.mechanism.inter.broker.protocol", "PLAIN"};
        assertTrue(problem(settings).contains("also needs username"));
        settings[5] = PLAIN + "username=a password=1 user_a=1;";
        assertEquals("PLAIN as a", node(settings).sasl().brokerAuthentication().toString());
        settings[3] = "SCRAM-SHA-256";
        settings[5] = SCRAM + "username=a password=1;";
        settings[7] = "SCRAM-SHA-512";
        assertTrue(problem(settings).contains("does not enable SCRAM-SHA-512"));
    }

    @Test
    void entriesHaveTheSyntaxOfJaas() {
        JaasEntry entry = JaasEntry.parse("a.b.C$D required\n user_x=\"a \\\"b\\\" ;\" /* c */ n-1='0;1' n=007 ;");
        assertEquals("a.b.C$D", entry.module());
        assertEquals(Map.of("user_x", "a \"b\" ;", "n-1", "0;1", "n", "007"), entry.options());
        assertEquals(Map.of("x", "a \"b\" ;"), entry.users());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"''", "a", "a b;", "a required", "a required x;", "a required x=;",
        "a required x=1", "a required x=1; b required;", "; required"})
    void malformedEntriesAreRejected(String text) {
        assertThrows(IllegalArgumentException.class, () -> JaasEntry.parse(text));
    }
}
