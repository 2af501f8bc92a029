package dev.seedlog.real.base;

import java.io.IOException;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists the jars of optional modules. */
public final class JarFiles {

    private JarFiles() {
    }

    /** The jars in a directory, sorted by name. */
    public static List<URL> in(Path directory) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, "*.jar")) {
            List<URL> urls = new ArrayList<>();
            for (Path jar : jars) {
                urls.add(jar.toUri().toURL());
            }
            urls.sort(Comparator.comparing(URL::getPath));
            return urls;
        }
    }
}
