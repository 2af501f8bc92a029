package dev.seedlog.real.kafka;

import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.real.plugin.PluginFailures;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Instances of a user's class. Kafka calls each instance from a single thread, so plugins are often not thread-safe.
 * Each instance therefore serves one call at a time, and another instance is only created if all are in use.
 *
 * @param <T> the plugin interface
 */
final class PluginInstances<T> {

    private static final Logger LOG = LoggerFactory.getLogger(PluginInstances.class);

    private final Supplier<T> factory;
    private final BlockingDeque<T> idle = new LinkedBlockingDeque<>();

    /** Creates the first instance, so that an invalid configuration prevents startup. */
    PluginInstances(Supplier<T> factory) {
        this.factory = factory;
        idle.add(factory.get());
    }

    /** Takes an instance, which the caller must {@link #release}. */
    T acquire() throws PluginException {
        T instance = idle.pollFirst();
        try {
            return instance != null ? instance : create();
        } catch (RuntimeException e) {
            // The plugin may need an exclusive resource, such as a port.
            LOG.debug("Failed to create an additional plugin instance; waiting for an existing instance",
                    PluginFailures.withoutMessages(e));
        }
        try {
            return idle.takeFirst();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw PluginException.retriable("all instances of the plugin are busy");
        }
    }

    /** Kafka also configures one instance at a time. */
    private synchronized T create() {
        return factory.get();
    }

    void release(T instance) {
        idle.addFirst(instance);
    }

    /** Closes the instances that are not in use. */
    void close() {
        for (T instance = idle.poll(); instance != null; instance = idle.poll()) {
            close(instance);
        }
    }

    /** Closes an instance of any plugin interface. */
    static void close(Object instance) {
        try {
            if (instance instanceof AutoCloseable closeable) {
                closeable.close();
            } else if (instance instanceof AuthenticateCallbackHandler handler) {
                handler.close();
            }
        } catch (Exception e) {
            LOG.warn("Failed to close plugin {}: {}", instance.getClass().getName(), e.getClass().getName());
        }
    }
}
