package dev.seedlog.real.kafka;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.security.PluginConfig;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/** Finds and instantiates users' classes. */
final class PluginClasses {

    private PluginClasses() {
    }

    /** Finds a class without initializing it. */
    static <T> Class<? extends T> find(String name, Class<T> type) {
        try {
            Class<?> found = Class.forName(name, false, PluginClasses.class.getClassLoader());
            if (!type.isAssignableFrom(found)) {
                throw new ConfigException("class " + name + " does not implement " + type.getName());
            }
            return found.asSubclass(type);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static <T> T create(String name, Class<T> type) {
        try {
            return find(name, type).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("class " + name + " could not be instantiated", e);
        }
    }

    /** Creates and configures the custom callback handler that {@code key} names, or else a standard handler. */
    static AuthenticateCallbackHandler callbackHandler(PluginConfig config, ConfigKey key,
            Supplier<AuthenticateCallbackHandler> standard) {
        return config.customClassKeys().contains(key) ? callbackHandler(config, key)
                : configure(standard.get(), config);
    }

    /** Creates and configures the custom callback handler that {@code key} names. */
    static AuthenticateCallbackHandler callbackHandler(PluginConfig config, ConfigKey key) {
        return configure(create(config.settings().getRequiredString(key), AuthenticateCallbackHandler.class), config);
    }

    private static AuthenticateCallbackHandler configure(AuthenticateCallbackHandler handler, PluginConfig config) {
        handler.configure(PluginSettings.parsed(config), requireNonNull(config.mechanism()).mechanismName(),
                PluginSettings.modules(config).entries());
        return handler;
    }
}
