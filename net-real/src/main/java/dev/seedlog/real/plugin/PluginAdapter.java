package dev.seedlog.real.plugin;

import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.Plugin;
import java.util.Map;
import java.util.Set;

/** The service interface that the {@code seedlog-plugins} module implements. Its methods may throw anything. */
public interface PluginAdapter {

    /** Checks that a plugin's classes exist and implement the right interfaces, without running any of their code. */
    void verify(PluginConfig config);

    /** Creates and configures a plugin. */
    Plugin load(PluginConfig config);

    /**
     * Reads values from a config provider (KIP-297), and then closes the provider.
     *
     * @param parameters the provider's own settings
     * @param keysByPath the values to read
     * @return the values that exist, by path and key
     */
    Map<String, Map<String, String>> readConfigs(String className, Map<String, String> parameters,
            Map<String, Set<String>> keysByPath);
}
