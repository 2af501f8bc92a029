package dev.seedlog.env.plugin;

/** A loaded plugin. The methods of all plugins may block, and several threads may call them concurrently. */
public interface Plugin {

    /** Releases the plugin's resources when the node stops. */
    default void close() {
        // Most plugins hold no resources.
    }
}
