package dev.seedlog.specs.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The folders of the project, and the compiled classes in them. */
final class Project {

    /** The root of the checkout: surefire runs the tests of a module in the module's folder. */
    static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    /** The files that define the rules. */
    static final Path RULES = ROOT.resolve("specs/rules");

    /** Modules that keep the rules of the module in whose folder they are. */
    private static final List<String> NESTED =
            List.of("core/wire", "core/client", "net-real/cli", "net-real/s3", "net-real/plugins", "sim/cli", "sim/jvm",
                    "sim/testkit",
                    "sim/registry", "sim/apps");

    private static final Set<String> UNCOMMITTED = Set.of(".git", "target", "data", "node_modules");
    private static final Map<String, Optional<String>> MODULES_BY_URI = new HashMap<>();

    private Project() {
    }

    /** The existing folders of this name in some top-level modules, and in the modules nested in them. */
    static List<Path> folders(String name, List<String> modules) {
        return modules.stream().flatMap(Project::partsOf).map(part -> ROOT.resolve(part).resolve(name))
                .filter(Files::isDirectory).toList();
    }

    /** The files of the checkout, without the folders that the build and running nodes change during a test. */
    static List<Path> files() throws IOException {
        return filesIn(ROOT);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(entry);
                } else if (!UNCOMMITTED.contains(entry.getFileName().toString())) {
                    files.addAll(filesIn(entry));
                }
            }
        }
        return files;
    }

    /** Imports the compiled classes of some modules; a module without any has no folder. */
    static JavaClasses importModules(String... modules) {
        return new ClassFileImporter().importPaths(folders("target/classes", List.of(modules)));
    }

    /** The module whose folder a class was imported from; empty for classes of the JDK and of libraries. */
    static Optional<String> moduleOf(JavaClass type) {
        String uri = type.getBaseComponentType().getSource().map(source -> source.getUri().toString()).orElse("");
        return MODULES_BY_URI.computeIfAbsent(uri, any -> ModuleRule.MODULES.stream()
                .filter(module -> partsOf(module).anyMatch(part -> uri.contains(ROOT + "/" + part + "/target/")))
                .findFirst());
    }

    private static Stream<String> partsOf(String module) {
        return Stream.concat(Stream.of(module), NESTED.stream().filter(part -> part.startsWith(module + "/")));
    }
}
