package dev.seedlog.real.plugin;

import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.base.config.security.PluginConfigKeys;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The client side of SASL/GSSAPI, for connections between nodes and for commands. The server's principal is
 * {@code sasl.kerberos.service.name}, followed by the host name of the connection.
 */
final class KerberosClient implements SaslPlugin {

    private final String serviceName;
    private final KerberosTickets tickets;

    KerberosClient(PluginConfig config) throws PluginException {
        KerberosLogin login =
                new KerberosLogin(config.modules().isEmpty() ? defaultOptions() : config.modules().get(0).options());
        ConfigKey key = PluginConfigKeys.KERBEROS_SERVICE_NAME;
        List<String> names = Stream.of(login.option("serviceName"), config.settings().getNonEmptyString(key))
                .filter(Objects::nonNull).distinct().toList();
        if (names.size() != 1) {
            throw PluginException.failed(names.isEmpty() ? "set " + key + ", usually to kafka"
                    : "the JAAS option serviceName and " + key + " differ: " + names);
        }
        if (login.usesKeytab() && !login.usesTicketCache()) {
            login.loadKeytab();
        }
        serviceName = names.get(0);
        tickets = new KerberosTickets(login, config.settings());
    }

    /** The options in the JAAS file's section KafkaClient. Without that section, the user's ticket cache is used. */
    private static Map<String, String> defaultOptions() {
        return new SystemJaasFile().section("KafkaClient").stream()
                .filter(entry -> entry.module().equals(SaslMechanism.GSSAPI.loginModule())).findFirst()
                .map(JaasEntry::options).orElse(Map.of("useTicketCache", "true"));
    }

    @Override
    public SaslPlugin.Session start(String serverHost) throws PluginException {
        Subject subject = tickets.current();
        SaslClient client = run(subject, serverHost,
                () -> Sasl.createSaslClient(new String[] {"GSSAPI"}, null, serviceName, serverHost, Map.of(), null));
        return message -> {
            GssTokens.requireSafe(message);
            return run(subject, serverHost,
                    () -> SaslPlugin.Step.of(client.evaluateChallenge(message), client.isComplete(), null));
        };
    }

    private <T> T run(Subject subject, String serverHost, Callable<T> action) throws PluginException {
        try {
            return JaasModules.runAs(subject, action);
        } catch (SaslException e) {
            throw PluginException.failed("Kerberos service " + serviceName + "/" + serverHost + ": "
                    + KerberosLogin.explain(e));
        }
    }

    @Override
    public void close() {
        tickets.close();
    }
}
