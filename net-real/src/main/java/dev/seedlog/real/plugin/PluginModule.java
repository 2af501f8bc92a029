package dev.seedlog.real.plugin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.real.base.JarFiles;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads {@code seedlog-plugins}, {@code kafka-clients} and the user's jars. An application that embeds a node puts them
 * on its class path. Under the launcher script, they get a separate class loader, which is built from the environment
 * variable {@code CLASSPATH} as in Kafka's scripts. A node without plugins never opens these jars.
 */
public final class PluginModule {

    private static final String ADAPTER_PATH_PROPERTY = "seedlog.plugins.path";
    private static final int START_TIMEOUT_SECONDS = 60;

    /** The nodes of a JVM share the classes. */
    private static @Nullable ClassLoader loader;

    private PluginModule() {
    }

    /**
     * Uses the adapter on a new thread, and waits up to a minute for the result.
     *
     * @param name the plugin, for error messages
     * @param secrets removed from error messages, and from the plugin's log output
     * @throws ConfigException if the action fails or hangs
     */
    public static <T> T start(String name, PluginSecrets secrets, Function<PluginAdapter, T> action) {
        secrets.hidePermanently();
        FutureTask<T> task = new FutureTask<>(() -> {
            Thread.currentThread().setContextClassLoader(loader());
            return action.apply(adapter());
        });
        Thread thread = new Thread(task, "plugin-start");
        thread.setDaemon(true);
        thread.start();
        String problem;
        try {
            return task.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            problem = PluginSecrets.describe(requireNonNull(e.getCause()));
        } catch (TimeoutException e) {
            problem = "it did not return within " + START_TIMEOUT_SECONDS + " s, and was blocked at "
                    + PluginFailures.location(thread.getStackTrace());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = "startup was interrupted";
        }
        thread.interrupt();
        throw new ConfigException("Failed to load the " + name + ": " + problem);
    }

    private static PluginAdapter adapter() {
        if (loader().getResource("org/apache/kafka/common/Configurable.class") == null) {
            throw new ConfigException("kafka-clients is not on the class path; set CLASSPATH to the plugin's jars and"
                    + " the kafka-clients jar, for example CLASSPATH='/opt/plugins/*'");
        }
        return ServiceLoader.load(PluginAdapter.class, loader()).findFirst().orElseThrow(() -> new ConfigException(
                "the plugin adapter is missing; add the dependency dev.seedlog:seedlog-plugins"));
    }

    static synchronized ClassLoader loader() {
        if (loader == null) {
            String adapter = System.getProperty(ADAPTER_PATH_PROPERTY);
            ClassLoader own = PluginModule.class.getClassLoader();
            loader = adapter == null ? own : new URLClassLoader("plugins", classPath(Path.of(adapter)), own);
        }
        return loader;
    }

    /** Like the JVM, ignores entries that do not exist. Unlike the JVM, never adds the working directory implicitly. */
    private static URL[] classPath(Path adapter) {
        try {
            List<URL> urls = JarFiles.in(adapter);
            for (String entry : System.getenv().getOrDefault("CLASSPATH", "").split(File.pathSeparator, -1)) {
                if (entry.endsWith("*")) {
                    Path directory = Path.of(entry.substring(0, entry.length() - 1));
                    urls.addAll(Files.isDirectory(directory) ? JarFiles.in(directory) : List.of());
                } else if (!entry.isBlank()) {
                    urls.add(Path.of(entry).toUri().toURL());
                }
            }
            return urls.toArray(new URL[0]);
        } catch (IOException e) {
            throw new ConfigException("the class path cannot be read: " + e);
        }
    }
}
