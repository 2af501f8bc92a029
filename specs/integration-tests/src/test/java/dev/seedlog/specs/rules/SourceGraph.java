package dev.seedlog.specs.rules;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Collection;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The dependencies between source files. A nested class belongs to its file. */
final class SourceGraph {

    private static final String PROJECT = "dev.seedlog.";
    /** Each of these packages is one component, whose subpackages only group its files by subject. */
    private static final Pattern COMPONENT =
            Pattern.compile("dev\\.seedlog\\.(node|metadata|quorum|base\\.config|simworld|sim\\.oracle)\\.");

    private final TreeMap<String, Set<String>> uses = new TreeMap<>();

    /** The graph of the files that these classes were compiled from. */
    SourceGraph(Collection<JavaClass> classes) {
        for (JavaClass type : classes) {
            if (type.getSimpleName().equals("package-info")) {
                continue;
            }
            Set<String> used = uses.computeIfAbsent(fileOf(type), file -> new TreeSet<>());
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (target.getName().startsWith(PROJECT)) {
                    used.add(fileOf(target));
                }
            }
        }
        uses.forEach((file, used) -> used.remove(file));
    }

    /** The file's main class, as {@code package.Name}. */
    static String fileOf(JavaClass type) {
        String name = type.getName();
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    static String packageOf(String file) {
        return file.substring(0, file.lastIndexOf('.'));
    }

    private static String componentOf(String file) {
        Matcher component = COMPONENT.matcher(file);
        // Unlike the leader and the follower, these two subpackages are parts of the replica manager.
        return component.lookingAt() ? component.group()
                : packageOf(file).replaceFirst("replica\\.(report|storage)$", "replica");
    }

    /** The files that a file uses outside its own package or component. */
    Set<String> usedElsewhere(String file) {
        return uses.getOrDefault(file, Set.of()).stream().filter(used -> !componentOf(used).equals(componentOf(file)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
