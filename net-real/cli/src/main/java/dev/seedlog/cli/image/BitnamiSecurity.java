package dev.seedlog.cli.image;

import static dev.seedlog.base.config.BrokerConfigKeys.CONTROLLER_LISTENER_NAMES;
import static dev.seedlog.base.config.BrokerConfigKeys.INTER_BROKER_LISTENER_NAME;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENERS;
import static dev.seedlog.base.config.BrokerConfigKeys.LISTENER_SECURITY_PROTOCOL_MAP;
import static dev.seedlog.base.config.BrokerConfigKeys.SASL_ENABLED_MECHANISMS;
import static dev.seedlog.base.config.BrokerConfigKeys.SECURITY_INTER_BROKER_PROTOCOL;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.base.config.SslConfigKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The certificates and the users of {@code bitnami/kafka}. The users log in with SASL/PLAIN. That image's default
 * passwords are known to everyone, and are not set here.
 */
final class BitnamiSecurity {

    private static final String TLS_TYPE = "KAFKA_TLS_TYPE";
    private static final String CLIENT_AUTH = "KAFKA_TLS_CLIENT_AUTH";
    private static final Pattern CLIENT_AUTH_OF_LISTENER = Pattern.compile("KAFKA_TLS_(.+)_CLIENT_AUTH");
    private static final String TRUST_STORE = "KAFKA_TLS_TRUSTSTORE_FILE";
    private static final String STORE_PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
    private static final Accounts CLIENTS = new Accounts("KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS");
    private static final Accounts BROKER = new Accounts("KAFKA_INTER_BROKER_USER", "KAFKA_INTER_BROKER_PASSWORD");
    private static final Accounts CONTROLLER = new Accounts("KAFKA_CONTROLLER_USER", "KAFKA_CONTROLLER_PASSWORD");
    private static final List<String> CERTIFICATES =
            List.of("/bitnami/kafka/config/certs", "/opt/bitnami/kafka/config/certs");

    private static final List<String> VARIABLES = List.of(TLS_TYPE, CLIENT_AUTH, TRUST_STORE, STORE_PASSWORD,
            CLIENTS.users, CLIENTS.passwords, BROKER.users, BROKER.passwords, CONTROLLER.users, CONTROLLER.passwords);

    /** The names of two variables, which have equally many items. */
    private record Accounts(String users, String passwords) {
    }

    private final Container container;
    private final ImageSettings settings;

    BitnamiSecurity(Container container, ImageSettings settings) {
        this.container = container;
        this.settings = settings;
    }

    /** Whether this class reads a variable. */
    static boolean reads(String variable) {
        return VARIABLES.contains(variable) || CLIENT_AUTH_OF_LISTENER.matcher(variable).matches();
    }

    void addDefaults() {
        String type = container.variable(TLS_TYPE).orElse("JKS");
        String ending = type.toLowerCase(Locale.ROOT);
        CERTIFICATES.stream().map(directory -> container.path(directory).resolve("kafka.keystore." + ending))
                .filter(Files::exists).findFirst().ifPresent(keyStore -> addTls(type, keyStore));
        container.entry(SslConfigKeys.CLIENT_AUTH.name(), CLIENT_AUTH).ifPresent(settings::addDefault);
        container.environment().keySet().stream().sorted().map(CLIENT_AUTH_OF_LISTENER::matcher)
                .filter(Matcher::matches)
                .forEach(variable -> container.entry(ofListener(variable.group(1), SslConfigKeys.CLIENT_AUTH.name()),
                        variable.group()).ifPresent(settings::addDefault));
        saslListeners().forEach(this::addUsers);
    }

    private static String ofListener(String listener, String key) {
        return ListenerKey.PREFIX + listener.toLowerCase(Locale.ROOT) + "." + key;
    }

    private void addTls(String type, Path keyStore) {
        Path trustStore = container.variable(TRUST_STORE).map(Path::of).orElseGet(
                () -> keyStore.resolveSibling(keyStore.getFileName().toString().replace("keystore", "truststore")));
        settings.addDefault(SslConfigKeys.CLIENT_AUTH, container.variable(CLIENT_AUTH).orElse("required"));
        settings.addDefault(SslConfigKeys.KEYSTORE_TYPE, type);
        settings.addDefault(SslConfigKeys.TRUSTSTORE_TYPE, type);
        settings.addDefault(SslConfigKeys.TRUSTSTORE_LOCATION, trustStore.toString());
        addPassword(SslConfigKeys.KEY_PASSWORD);
        if (type.equals("PEM")) {
            String source = Container.sourceOf(TLS_TYPE);
            settings.addDefault(SslConfigKeys.KEYSTORE_CERTIFICATE_CHAIN, Container.read(keyStore, source));
            settings.addDefault(SslConfigKeys.KEYSTORE_KEY,
                    Container.read(keyStore.resolveSibling("kafka.keystore.key"), source));
        } else {
            settings.addDefault(SslConfigKeys.KEYSTORE_LOCATION, keyStore.toString());
            addPassword(SslConfigKeys.KEYSTORE_PASSWORD);
            addPassword(SslConfigKeys.TRUSTSTORE_PASSWORD);
        }
    }

    private void addPassword(ConfigKey key) {
        container.entry(key.name(), STORE_PASSWORD).ifPresent(settings::addDefault);
    }

    /** The names of the listeners whose protocol, by the map or else by their name, has SASL. */
    private Stream<String> saslListeners() {
        Stream<String> mapped = settings.isSet(LISTENER_SECURITY_PROTOCOL_MAP)
                ? settings.list(LISTENER_SECURITY_PROTOCOL_MAP).stream()
                : settings.list(LISTENERS).stream().map(listener -> listener.replaceFirst("(.*)://.*", "$1:$1"));
        return mapped.filter(item -> item.matches("[^:]+:\\s*SASL_.*")).map(item -> item.split(":")[0].strip());
    }

    private void addUsers(String listener) {
        boolean ofControllers = settings.list(CONTROLLER_LISTENER_NAMES).contains(listener);
        boolean ofBrokers = settings.list(INTER_BROKER_LISTENER_NAME).contains(listener)
                || settings.list(SECURITY_INTER_BROKER_PROTOCOL).contains(listener);
        Map<String, String> own = ofControllers ? read(CONTROLLER) : ofBrokers ? read(BROKER) : Map.of();
        Map<String, String> users = ofControllers ? new LinkedHashMap<>() : read(CLIENTS);
        users.putAll(own);
        if (users.isEmpty()) {
            return;
        }
        StringBuilder jaas = new StringBuilder("org.apache.kafka.common.security.plain.PlainLoginModule required");
        own.forEach((user, password) -> jaas.append(option("username", user)).append(option("password", password)));
        users.forEach((user, password) -> jaas.append(option("user_" + user, password)));
        settings.addDefault(SASL_ENABLED_MECHANISMS, "PLAIN");
        if (!ofControllers && !settings.list(SASL_ENABLED_MECHANISMS).contains("PLAIN")) {
            throw new ConfigException("The users of " + CLIENTS.users + " and " + BROKER.users + " log in with PLAIN,"
                    + " which " + SASL_ENABLED_MECHANISMS + " lacks. For SCRAM, add them with 'seedlog format"
                    + " --add-scram' instead");
        }
        settings.addDefault(new ConfigEntry(ofListener(listener, "plain.sasl.jaas.config"), jaas + ";",
                "the variables with users and passwords"));
    }

    private static String option(String name, String value) {
        return " " + name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /** The passwords by user. Only the variables for clients are lists. */
    private Map<String, String> read(Accounts accounts) {
        List<String> users = items(accounts, container.variable(accounts.users));
        List<String> passwords = items(accounts, container.variable(accounts.passwords));
        if (users.size() != passwords.size()) {
            throw new ConfigException(accounts.users + " has " + users.size() + " users, but " + accounts.passwords
                    + " has " + passwords.size() + " passwords");
        }
        Map<String, String> read = new LinkedHashMap<>();
        for (int i = 0; i < users.size(); i++) {
            read.put(users.get(i), passwords.get(i));
        }
        return read;
    }

    private static List<String> items(Accounts accounts, Optional<String> value) {
        return value.map(text -> accounts.equals(CLIENTS) ? List.of(text.strip().split("[,; ]+")) : List.of(text))
                .orElse(List.of());
    }
}
