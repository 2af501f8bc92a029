package dev.seedlog.env.plugin;

import dev.seedlog.base.config.security.PluginConfig;
import java.util.function.Consumer;

/**
 * Runs a node's plugins on behalf of one shard. Each plugin has its own bounded thread pool, so a plugin that hangs
 * cannot delay the shards or other plugins. Core calls plugins through {@code PluginCaller}, which adds a timeout.
 */
public interface Plugins {

    /** Work that runs on a plugin's thread. It must not access any mutable state of the shard. */
    @FunctionalInterface
    interface Task<P, T> {
        T run(P plugin) throws PluginException;
    }

    /** A submitted task. */
    interface Submission {
        /** Removes the task from the queue. Returns false if the task has already started. */
        boolean tryWithdraw();

        /** Interrupts the running task, and returns a description of where it was blocked. */
        String interrupt();
    }

    /**
     * Loads a plugin for all shards of this node, unless a plugin of that name is loaded already. This method blocks,
     * so call it only during startup.
     *
     * @throws dev.seedlog.base.config.ConfigException if a class or keytab is missing, or the plugin fails to start
     */
    void load(PluginConfig config);

    /**
     * Runs a task. At most one of the callbacks is called, on this shard, in a later event loop iteration.
     *
     * @param name the {@linkplain PluginConfig#name name} of a plugin; the task fails if the plugin is not loaded
     */
    <T> Submission submit(String name, Task<Plugin, T> task, Consumer<T> onResult, Consumer<PluginException> onFailure);
}
