package dev.seedlog.base.config.security;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.JaasEntry;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.base.config.SaslMechanism;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The JAAS login modules that a listener uses for one SASL mechanism. They are taken from the first of these places
 * that exists:
 *
 * <ol>
 * <li>{@code listener.name.NAME.MECHANISM.sasl.jaas.config},
 * <li>the section {@code NAME.KafkaServer} of the {@link JaasFile},
 * <li>the section {@code KafkaServer} of the same file,
 * <li>{@code sasl.jaas.config} without a mechanism, which Kafka's brokers ignore.
 * </ol>
 *
 * @param source where the modules were configured, for error messages
 * @param entries the modules in order
 */
record LoginModules(String source, List<JaasEntry> entries) {

    private static final String SERVER_SECTION = "KafkaServer";

    /** Rejects custom login modules, because they may be meant to restrict who can authenticate. */
    LoginModules {
        for (JaasEntry entry : entries) {
            if (Arrays.stream(SaslMechanism.values())
                    .noneMatch(mechanism -> mechanism.loginModule().equals(entry.module()))) {
                throw new ConfigException("Unsupported login module " + entry.module() + " in " + source + ": use"
                        + " Krb5LoginModule, or Kafka's PlainLoginModule, ScramLoginModule or OAuthBearerLoginModule");
            }
        }
    }

    /**
     * Finds the modules. Only PLAIN needs one, because its users are options of the module.
     *
     * @throws ConfigException if they are malformed or missing
     */
    static LoginModules of(Config config, JaasFile file, String listener, SaslMechanism mechanism) {
        String lowerCase = listener.toLowerCase(Locale.ROOT);
        String name = ListenerKey.PREFIX + lowerCase + "." + mechanism.mechanismName().toLowerCase(Locale.ROOT) + "."
                + BrokerConfigKeys.SASL_JAAS_CONFIG;
        Config own = config.forMechanism(listener, mechanism.mechanismName());
        if (config.entry(name).isPresent()) {
            return new LoginModules(name, parse(own));
        }
        for (String section : List.of(lowerCase + "." + SERVER_SECTION, SERVER_SECTION)) {
            List<JaasEntry> entries = file.section(section);
            if (!entries.isEmpty()) {
                return new LoginModules("the section " + section + " of the JAAS file", entries);
            }
        }
        LoginModules common = new LoginModules(BrokerConfigKeys.SASL_JAAS_CONFIG.name(), parse(own));
        if (mechanism == SaslMechanism.PLAIN && common.entriesFor(mechanism).isEmpty()) {
            throw new ConfigException("Missing required configuration " + name + ": define the users of listener "
                    + listener + " as " + mechanism.loginModule() + " required user_NAME=\"PASSWORD\"; in that setting,"
                    + " or in the section " + SERVER_SECTION + " of the file that"
                    + " -Djava.security.auth.login.config names");
        }
        return common;
    }

    private static List<JaasEntry> parse(Config config) {
        String text = config.getString(BrokerConfigKeys.SASL_JAAS_CONFIG);
        try {
            return text == null ? List.of() : List.of(JaasEntry.parse(text));
        } catch (IllegalArgumentException e) {
            throw config.invalid(BrokerConfigKeys.SASL_JAAS_CONFIG, String.valueOf(e.getMessage()));
        }
    }

    /** The modules that belong to a mechanism. */
    List<JaasEntry> entriesFor(SaslMechanism mechanism) {
        return entries.stream().filter(entry -> entry.module().equals(mechanism.loginModule())).toList();
    }

    /** The options of all modules for a mechanism. The first value of an option has precedence. */
    JaasEntry merged(SaslMechanism mechanism) {
        Map<String, String> options = new LinkedHashMap<>();
        entriesFor(mechanism).forEach(entry -> entry.options().forEach(options::putIfAbsent));
        return new JaasEntry(mechanism.loginModule(), options);
    }

    /**
     * The module with this node's own user name and password. As in Kafka, the first such module of any mechanism is
     * used.
     */
    Optional<JaasEntry> ownAuthentication() {
        return entries.stream().filter(entry -> entry.username() != null && entry.password() != null).findFirst();
    }
}
