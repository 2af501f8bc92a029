package dev.seedlog.real.store;

import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.base.JarFiles;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Loads {@code seedlog-s3} and the AWS SDK. An application that embeds a node puts them on its class path. The launcher
 * script instead passes their directory in the {@code seedlog.s3.path} property, so that the jars need not be opened at
 * startup.
 */
final class S3Module {
    private static final String PATH_PROPERTY = "seedlog.s3.path";

    /** The nodes of a JVM share the classes. */
    private static @Nullable ClassLoader loader;

    private S3Module() {
    }

    static S3Provider newProvider() {
        return ServiceLoader.load(S3Provider.class, loader()).findFirst().orElseThrow(() -> new StoreException(
                StoreError.Kind.REJECTED, "the S3 client is missing; add the dependency dev.seedlog:seedlog-s3"));
    }

    private static synchronized ClassLoader loader() {
        if (loader == null) {
            String folder = System.getProperty(PATH_PROPERTY);
            ClassLoader own = S3Module.class.getClassLoader();
            loader = folder == null ? own : new URLClassLoader("s3", jarsIn(Path.of(folder)), own);
        }
        return loader;
    }

    private static URL[] jarsIn(Path folder) {
        try {
            return JarFiles.in(folder).toArray(new URL[0]);
        } catch (IOException e) {
            throw new StoreException(StoreError.Kind.REJECTED, "the S3 client cannot be loaded: " + e);
        }
    }
}
