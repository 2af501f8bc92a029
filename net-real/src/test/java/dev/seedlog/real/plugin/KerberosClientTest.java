package dev.seedlog.real.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of the Kerberos client that need no KDC. The check "kerberos" of ci/full tests the rest. */
class KerberosClientTest {

    @TempDir
    private Path directory;

    private static Config config(String properties) {
        return Config.of(PropertiesParser.parse(properties, "the test"));
    }

    private static String problem(String properties, Map<String, String> options) {
        PluginConfig plugin = new PluginConfig(PluginConfig.Kind.SASL_CLIENT, "", SaslMechanism.GSSAPI,
                List.of(new JaasEntry(SaslMechanism.GSSAPI.loginModule(), options)), config(properties));
        return assertThrows(ConfigException.class, () -> PluginHost.verify(plugin)).getMessage();
    }

    @Test
    void theServiceNameMustBeUnambiguous() {
        assertTrue(problem("", Map.of()).contains("set sasl.kerberos.service.name"));
        assertTrue(problem("sasl.kerberos.service.name=a", Map.of("serviceName", "b")).contains("differ: [b, a]"));
    }

    @Test
    void aMissingKeytabIsNamed() {
        String keytab = directory.resolve("none").toString();
        String problem = problem("sasl.kerberos.service.name=kafka",
                Map.of("useKeyTab", "true", "keyTab", keytab, "principal", "kafka/host@REALM"));
        assertTrue(problem.contains(keytab + " is missing, unreadable, or has no key for kafka/host@REALM"), problem);
    }

    @ParameterizedTest
    @CsvSource({"'', 0, 825", "sasl.kerberos.ticket.renew.window.factor=0.5, 100, 425",
        "sasl.kerberos.ticket.renew.jitter=0, 0, 800", "'', 900, 60",
        "sasl.kerberos.min.time.before.relogin=5000, 900, 5"})
    void ticketsAreRenewedBeforeTheyExpire(String setting, long ageSeconds, long delaySeconds) {
        assertEquals(delaySeconds * 1_000,
                KerberosTickets.renewalDelayMs(config(setting), 1_000_000, ageSeconds * 1_000, 0.5));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the stand-in for kinit is a shell script")
    void kinitRenewsATicketCache() throws IOException, InterruptedException {
        Path cache = directory.resolve("cache");
        Path kinit = Files.writeString(directory.resolve("kinit"), "#!/bin/sh\necho \"$@\" >\"$0.out\"\n");
        assertTrue(kinit.toFile().setExecutable(true));
        new KerberosTickets(new KerberosLogin(Map.of("useTicketCache", "true", "ticketCache", cache.toString())),
                config("sasl.kerberos.kinit.cmd=" + kinit)).renew();
        assertEquals(List.of("-R -c " + cache), Files.readAllLines(directory.resolve("kinit.out")));
    }
}
