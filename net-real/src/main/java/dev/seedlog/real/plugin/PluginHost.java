package dev.seedlog.real.plugin;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.base.config.security.PluginConfig;
import dev.seedlog.env.plugin.Plugin;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.Plugins;
import dev.seedlog.real.base.Inbox;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The loaded plugins of one node, which all of its shards share. */
public final class PluginHost {

    private static final long CLOSE_TIMEOUT_MS = 1_000;

    private final String nodeName;
    private final Map<String, PluginPool> pools = new ConcurrentHashMap<>();

    public PluginHost(String nodeName) {
        this.nodeName = nodeName;
    }

    /**
     * Checks that a plugin's classes or keytab exist, without running a user's code or contacting a KDC.
     *
     * @throws dev.seedlog.base.config.ConfigException if the plugin could not be loaded
     */
    public static void verify(PluginConfig config) {
        if (config.mechanism() == SaslMechanism.GSSAPI) {
            create(config).close();
            return;
        }
        PluginModule.start(config.name(), PluginSecrets.of(config), adapter -> {
            adapter.verify(config);
            return config;
        });
    }

    private static Plugin create(PluginConfig config) {
        if (config.mechanism() != SaslMechanism.GSSAPI) {
            return PluginModule.start(config.name(), PluginSecrets.of(config), adapter -> adapter.load(config));
        }
        try {
            return config.kind() == PluginConfig.Kind.SASL_SERVER ? new KerberosServer(config)
                    : new KerberosClient(config);
        } catch (PluginException e) {
            throw new ConfigException("Failed to start the " + config.name() + ": " + e.getMessage());
        }
    }

    /** The view of one shard, which receives its results through {@code inbox}. */
    public Plugins forShard(Inbox inbox) {
        return new Plugins() {
            @Override
            public void load(PluginConfig config) {
                pools.computeIfAbsent(config.name(), name -> new PluginPool(nodeName, name, create(config)));
            }

            @Override
            public <T> Plugins.Submission submit(String name, Plugins.Task<Plugin, T> task, Consumer<T> onResult,
                    Consumer<PluginException> onFailure) {
                Consumer<PluginException> fail = failure -> inbox.post(() -> onFailure.accept(failure));
                PluginPool pool = pools.get(name);
                return pool == null ? missing().<T>submit(none -> {
                    throw PluginException.failed("the " + name + " is not in this node's configuration file");
                }, result -> {}, fail) : pool.submit(task, result -> inbox.post(() -> onResult.accept(result)), fail);
            }
        };
    }

    /** Fails the tasks of plugins that only the dynamic configuration enables, which are never loaded. */
    private PluginPool missing() {
        return pools.computeIfAbsent("missing plugin", name -> new PluginPool(nodeName, name, new Plugin() {
        }));
    }

    /** Closes the plugins, but waits only briefly for each of them. */
    public void stop() {
        try {
            for (Thread closer : pools.values().stream().map(PluginPool::close).toList()) {
                closer.join(CLOSE_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
