package dev.seedlog.cli.image;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.SslConfigKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Configures TLS certificates as the {@code bitnami/kafka} image does. Client certificates are required unless an
 * environment variable overrides that default.
 */
final class BitnamiTls {

    private static final String TLS_TYPE = "KAFKA_TLS_TYPE";
    private static final String CLIENT_AUTH = "KAFKA_TLS_CLIENT_AUTH";
    private static final Pattern CLIENT_AUTH_OF_LISTENER = Pattern.compile("KAFKA_TLS_(.+)_CLIENT_AUTH");
    private static final String TRUST_STORE = "KAFKA_TLS_TRUSTSTORE_FILE";
    private static final String STORE_PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
    private static final List<String> OF_STORES = List.of(TLS_TYPE, TRUST_STORE, STORE_PASSWORD);

    private final Container container;
    private final ImageSettings settings;

    BitnamiTls(Container container, ImageSettings settings) {
        this.container = container;
        this.settings = settings;
    }

    /** Whether this class reads a variable. */
    static boolean reads(String variable) {
        return OF_STORES.contains(variable) || variable.equals(CLIENT_AUTH)
                || CLIENT_AUTH_OF_LISTENER.matcher(variable).matches();
    }

    void addDefaults() {
        String type = container.variable(TLS_TYPE).orElse("JKS").toUpperCase(Locale.ROOT);
        String name = "certs/kafka.keystore." + type.toLowerCase(Locale.ROOT);
        BitnamiVariables.configFile(container, name)
                .ifPresentOrElse(keyStore -> addStores(type, keyStore), () -> requireNoStores(name));
        container.entry(SslConfigKeys.CLIENT_AUTH.name(), CLIENT_AUTH).ifPresent(settings::addDefault);
        container.environment().keySet().stream().sorted().map(CLIENT_AUTH_OF_LISTENER::matcher)
                .filter(Matcher::matches)
                .forEach(variable -> container.entry(
                        ImageListeners.keyOf(variable.group(1), SslConfigKeys.CLIENT_AUTH.name()), variable.group())
                        .ifPresent(settings::addDefault));
    }

    /** Without this check, a listener with another key store would ignore the trust store of the variables. */
    private void requireNoStores(String keyStore) {
        List<String> given = OF_STORES.stream().filter(name -> container.variable(name).isPresent()).toList();
        if (!given.isEmpty() && !ImageListeners.withProtocol(settings, "(SASL_)?SSL").isEmpty()) {
            throw new ConfigException("The key store /bitnami/kafka/config/" + keyStore + " does not exist. Mount it,"
                    + " or replace " + String.join(" and ", given) + " with variables that start with KAFKA_CFG_SSL_");
        }
    }

    private void addStores(String type, Path keyStore) {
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
}
