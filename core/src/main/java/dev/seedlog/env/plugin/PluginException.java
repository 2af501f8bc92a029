package dev.seedlog.env.plugin;

/** Thrown when a plugin call fails. The message contains no secrets. */
public final class PluginException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean isRetriable;

    private PluginException(String message, boolean isRetriable) {
        super(message);
        this.isRetriable = isRetriable;
    }

    /** The plugin rejected its input or threw an exception. */
    public static PluginException failed(String message) {
        return new PluginException(message, false);
    }

    /** The plugin made no decision, for example because it is overloaded or did not return in time. */
    public static PluginException retriable(String message) {
        return new PluginException(message, true);
    }

    public boolean isRetriable() {
        return isRetriable;
    }
}
