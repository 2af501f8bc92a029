package dev.seedlog.cli.main;

import java.io.File;
import java.util.stream.Stream;

/** Tells {@code seedlog.cmd} whether a checkout must be rebuilt, because cmd.exe cannot compare modification times. */
public final class BuildCheck {

    private BuildCheck() {
    }

    /**
     * Exits with status 1 if a POM or a main source has changed since the last build.
     *
     * @param arguments the checkout, and the file that was created when the last build started
     */
    public static void main(String[] arguments) {
        System.exit(hasChanged(new File(arguments[0]), new File(arguments[1]).lastModified()) ? 1 : 0);
    }

    private static boolean hasChanged(File module, long builtMs) {
        File pom = new File(module, "pom.xml");
        return pom.exists() && (isNewer(pom, builtMs) || isNewer(new File(module, "src/main"), builtMs)
                || childrenOf(module).anyMatch(child -> hasChanged(child, builtMs)));
    }

    private static boolean isNewer(File file, long builtMs) {
        return file.lastModified() > builtMs || childrenOf(file).anyMatch(child -> isNewer(child, builtMs));
    }

    private static Stream<File> childrenOf(File file) {
        return Stream.ofNullable(file.listFiles()).flatMap(Stream::of);
    }
}
