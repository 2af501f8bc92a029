package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.EscapeHooks;
import dev.seedlog.simjvm.hook.FileHooks;
import dev.seedlog.simjvm.hook.Hook;
import dev.seedlog.simjvm.hook.Hook.At;
import dev.seedlog.simjvm.hook.LocaleHooks;
import dev.seedlog.simjvm.hook.LogHooks;
import dev.seedlog.simjvm.hook.MethodTypeHooks;
import dev.seedlog.simjvm.hook.NetworkHooks;
import dev.seedlog.simjvm.hook.ProcessHooks;
import dev.seedlog.simjvm.hook.PropertyHooks;
import dev.seedlog.simjvm.hook.ReferenceHooks;
import dev.seedlog.simjvm.hook.ThreadHooks;
import dev.seedlog.simjvm.hook.ValueHooks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An index of the methods annotated with {@link Hook}, keyed by the methods and fields that they intercept. */
final class HookTable {

    private static final List<Class<?>> HOOK_CLASSES = List.of(ThreadHooks.class, ValueHooks.class, ProcessHooks.class,
            PropertyHooks.class, LocaleHooks.class, ReferenceHooks.class,
            EscapeHooks.class, FileHooks.class, NetworkHooks.class, LogHooks.class, MethodTypeHooks.class);

    /** The hook for one intercepted method or field. */
    record Entry(String member, At at, StaticCall hook, StaticCall guard) {
    }

    /** The hooks in the users of a member, by its class and then by its name. */
    private final Map<String, Map<String, Entry>> uses = new HashMap<>();
    /** The hooks inside of a method. */
    private final Map<String, Map<String, Entry>> bodies = new HashMap<>();
    private final Set<String> unapplied = ConcurrentHashMap.newKeySet();

    HookTable() {
        HOOK_CLASSES.stream().flatMap(type -> Stream.of(type.getMethods())).forEach(method -> {
            Hook hook = method.getAnnotation(Hook.class);
            if (hook != null) {
                for (String member : hook.of()) {
                    add(new Entry(member, hook.at(), StaticCall.of(method), StaticCall.of(hook.in(), hook.when())));
                }
            }
        });
    }

    private void add(Entry entry) {
        boolean isUse = entry.at == At.CALL || entry.at == At.READ;
        String[] parts = entry.member.split("\\.");
        (isUse ? uses : bodies).computeIfAbsent(parts[0], unseen -> new HashMap<>()).put(parts[1], entry);
        if (!isUse && isOfJdk(entry.member)) {
            unapplied.add(entry.member);
        }
    }

    private static boolean isOfJdk(String name) {
        return name.startsWith("java/");
    }

    /** The classes of the JDK that have hooks inside. */
    List<String> jdkClasses() {
        return bodies.keySet().stream().filter(HookTable::isOfJdk).toList();
    }

    boolean hasMethodsOf(String className) {
        return bodies.containsKey(className);
    }

    /** The hook for the call of a method, or for the read of a field. */
    @Nullable StaticCall ofUse(String owner, String name, String descriptor) {
        Entry entry = find(uses.get(owner), name, descriptor);
        return entry == null ? null : entry.hook;
    }

    /** The hook inside of a method, which the caller then applies. */
    @Nullable Entry ofBody(String owner, String name, String descriptor) {
        Entry entry = find(bodies.get(owner), name, descriptor);
        if (entry != null) {
            unapplied.remove(entry.member);
        }
        return entry;
    }

    private static @Nullable Entry find(@Nullable Map<String, Entry> ofClass, String name, String descriptor) {
        return ofClass == null ? null : ofClass.getOrDefault(name.concat(descriptor), ofClass.get(name));
    }

    void requireApplied() throws NoSuchMethodException {
        if (!unapplied.isEmpty()) {
            throw new NoSuchMethodException(String.join(", ", new TreeSet<>(unapplied)));
        }
    }
}
