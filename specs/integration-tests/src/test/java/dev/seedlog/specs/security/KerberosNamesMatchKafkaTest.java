package dev.seedlog.specs.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.security.KerberosNameRules;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the Kerberos name mapping rules with Kafka's implementation. */
class KerberosNamesMatchKafkaTest {

    private static KerberosNameRules parse(String rules) {
        return new KerberosNameRules(
                Config.of(List.of(new ConfigEntry("sasl.kerberos.principal.to.local.rules", rules, "the test"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEFAULT", "RULE:[1:$1]", "RULE:[1:$1@$0],DEFAULT", "RULE:[2:$1-$2]/U",
        "RULE:[1:$1@$0](.*@CORP)s/@.*//L,DEFAULT", "RULE:[1:$1]s/a/x/g/U", "RULE:[1:$1]s/a/x/",
        "RULE:[2:$1@$0](kafka@HOME)s/(k)(.*)@.*/$2$1/,RULE:[1:$1](An)", "RULE:[2:$2]L"})
    void principalsAreMappedAsInKafka(String rules) {
        KerberosShortNamer kafka = KerberosShortNamer.fromUnparsedRules("HOME", List.of(rules.split(",")));
        for (String principal : List.of("banana@HOME", "Anna@CORP", "kafka/Host@HOME", "kafka/h@CORP", "pc$@HOME",
                "a/b/c@HOME", "admin\\@HOME@CORP", "admin@home")) {
            String expected;
            try {
                expected = kafka.shortName(KerberosName.parse(principal));
            } catch (IOException | IllegalArgumentException rejected) {
                expected = null;
            }
            assertEquals(expected, parse(rules).userName(principal, "HOME"), principal);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "RULE:[1:$2]", "RULE:[1:$]", "RULE:[1:$1]([)", "RULE:[1:$1]s/a/$1/",
        "RULE:[1:$1]s/a/b/X"})
    void malformedRulesAreRejectedAtStartup(String rule) {
        assertTrue(assertThrows(ConfigException.class, () -> parse(rule)).getMessage().contains("rule '" + rule));
    }
}
