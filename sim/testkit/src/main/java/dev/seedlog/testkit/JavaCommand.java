package dev.seedlog.testkit;

import dev.seedlog.simjvm.OwnState;
import dev.seedlog.simjvm.SimulatedJvm;
import dev.seedlog.simjvm.agent.ProcessClassLoader;
import dev.seedlog.simjvm.hook.LocaleHooks;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command line of a process that forgets everything when it ends. Each of its lives has static fields and system
 * properties of its own, because it loads the application and its libraries again.
 *
 * <p>The test shares with it only the JDK, Kafka's clients and Streams, JDBC drivers, logging, and the types that it
 * {@linkplain #share names}. Any other static field that the test reads is the test's own copy.
 */
public final class JavaCommand {
    private final Class<?> mainClass;
    private final List<String> arguments;
    private final Map<String, String> properties = new TreeMap<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final Set<String> sharedTypes = new TreeSet<>();
    private boolean sharesLibraries;

    private JavaCommand(Class<?> mainClass, List<String> arguments) {
        this.mainClass = mainClass;
        this.arguments = arguments;
    }

    /**
     * Runs a class with these arguments.
     *
     * @throws IllegalArgumentException if it has no {@code static void main(String[])}
     */
    public static JavaCommand of(Class<?> mainClass, String... arguments) {
        mainOf(mainClass);
        return new JavaCommand(mainClass, List.of(arguments));
    }

    /** Sets a system property, as {@code -Dname=value} does. The others are copies of the test's. */
    public JavaCommand property(String name, String value) {
        properties.put(name, Objects.requireNonNull(value, name));
        return this;
    }

    /** Sets an environment variable. The others are the test's. */
    public JavaCommand environment(String name, String value) {
        environment.put(name, Objects.requireNonNull(value, name));
        return this;
    }

    /**
     * Shares types with the test, such as a fake, with their nested types and supertypes. Their static fields survive a
     * crash. The process can use only their public members, whose signatures must have only shared types.
     *
     * @throws IllegalArgumentException if a type is not public, or encloses the main class
     */
    public JavaCommand share(Class<?>... types) {
        for (Class<?> type : types) {
            if (!Modifier.isPublic(type.getModifiers())) {
                throw new IllegalArgumentException(type.getName() + " cannot be shared: make it public");
            }
            addWithSupertypes(type);
            if (isAmong(sharedTypes, mainClass.getName())) {
                throw new IllegalArgumentException(type.getName() + " cannot be shared, because that includes the"
                        + " main class: move the shared fields into a class of their own");
            }
        }
        return this;
    }

    private void addWithSupertypes(@Nullable Class<?> type) {
        if (type != null && sharedTypes.add(type.getName())) {
            addWithSupertypes(type.getSuperclass());
            Stream.of(type.getInterfaces()).forEach(this::addWithSupertypes);
        }
    }

    private static boolean isAmong(Set<String> types, String name) {
        return types.contains(name) || name.contains("$") && isAmong(types, name.substring(0, name.lastIndexOf('$')));
    }

    /**
     * Shares all jars with the test, so that each life loads only the classes in directories. A large framework then
     * starts several times as fast. The run fails if a library uses static threads.
     */
    public JavaCommand shareLibraries() {
        sharesLibraries = true;
        return this;
    }

    /** The code of each life. Later changes of this command do not affect it. */
    SimulatedJvm.Main toMain(StaticsWatch statics) {
        Set<String> shared = Set.copyOf(sharedTypes);
        boolean isQuick = sharesLibraries;
        Map<String, String> variables = Map.copyOf(environment);
        Map<String, String> options = Map.copyOf(properties);
        Properties initial = (Properties) System.getProperties().clone();
        initial.putAll(options);
        return () -> {
            var classes = new ProcessClassLoader(mainClass.getClassLoader(), name -> isAmong(shared, name), isQuick,
                    statics::onCopied);
            new OwnState(classes, (Properties) initial.clone(), variables, new LocaleHooks(options, variables)).enter();
            Class<?> own = classes.loadClass(mainClass.getName());
            if (own == mainClass) {
                throw new AssertionError(own.getName() + " is shared with the test, so its static fields would survive"
                        + " a crash" + (isQuick ? ": it is in a jar, so remove shareLibraries()" : ""));
            }
            MethodHandles.lookup().unreflect(mainOf(own)).asFixedArity().invoke(arguments.toArray(String[]::new));
        };
    }

    private static Method mainOf(Class<?> type) {
        Method main = Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getMethods()))
                .filter(each -> each.getName().equals("main") && Modifier.isStatic(each.getModifiers())
                        && List.of(each.getParameterTypes()).equals(List.of(String[].class)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no static main(String[])"));
        main.setAccessible(true);
        return main;
    }
}
