package dev.seedlog.simjvm.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A class file on the test's class path. The file is read and rewritten once, and the class is then defined separately
 * for each incarnation of a simulated process.
 */
final class ClassFile {
    private static final Map<ClassLoader, Map<String, Optional<ClassFile>>> KNOWN = new ConcurrentHashMap<>();
    private static final Map<String, Origin> ORIGINS = new ConcurrentHashMap<>();

    private final byte[] bytes;
    private final Origin origin;
    private byte @Nullable [] rewritten;

    /** The types of class path entries. */
    enum Kind {
        DIRECTORY, LIBRARY, JDBC_DRIVER
    }

    /** A class path entry. Includes the manifest, because libraries read their version from it. */
    record Origin(Kind kind, CodeSource source, @Nullable Manifest manifest) {
    }

    private ClassFile(byte[] bytes, Origin origin) {
        this.bytes = bytes;
        this.origin = origin;
    }

    /** Finds a class in a jar or a directory, which excludes the JDK. */
    static Optional<ClassFile> find(ClassLoader classPath, String className) {
        return KNOWN.computeIfAbsent(classPath, unseen -> new ConcurrentHashMap<>())
                .computeIfAbsent(className, unseen -> read(classPath, className.replace('.', '/') + ".class"));
    }

    private static Optional<ClassFile> read(ClassLoader classPath, String path) {
        URL url = classPath.getResource(path);
        if (url == null || !url.getProtocol().matches("jar|file")) {
            return Optional.empty();
        }
        try {
            URLConnection connection = url.openConnection();
            try (InputStream in = connection.getInputStream()) {
                return Optional.of(new ClassFile(in.readAllBytes(), originOf(connection, path)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to read " + url, e);
        }
    }

    private static Origin originOf(URLConnection connection, String path) throws IOException {
        if (!(connection instanceof JarURLConnection inJar)) {
            String toRoot = "./" + "../".repeat(path.split("/").length - 1);
            return new Origin(Kind.DIRECTORY,
                    sourceAt(URI.create(connection.getURL().toString()).resolve(toRoot).toURL()), null);
        }
        JarFile jar = inJar.getJarFile();
        Origin origin = ORIGINS.get(jar.getName());
        if (origin == null) {
            Kind kind = jar.getEntry("META-INF/services/java.sql.Driver") == null ? Kind.LIBRARY : Kind.JDBC_DRIVER;
            origin = new Origin(kind, sourceAt(inJar.getJarFileURL()), jar.getManifest());
            ORIGINS.put(jar.getName(), origin);
        }
        return origin;
    }

    private static CodeSource sourceAt(URL location) {
        return new CodeSource(location, (CodeSigner[]) null);
    }

    byte[] bytes() {
        return bytes;
    }

    Origin origin() {
        return origin;
    }

    /** Rewrites the class, or returns the result of the first time. */
    byte[] rewrittenBy(Supplier<byte[]> rewriter) {
        if (rewritten == null) {
            rewritten = rewriter.get();
        }
        return rewritten;
    }
}
