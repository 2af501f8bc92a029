package dev.seedlog.specs.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaParameterizedType;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Set;

/**
 * A client can choose many keys with the same hash code. The JDK's tables then search a tree if the keys are
 * comparable, and all keys otherwise. Agrona's tables always search all of them, so they cannot hold producer ids.
 */
final class HashKeysRule extends ArchCondition<JavaField> {

    private static final Set<String> HASHED =
            Set.of("java.util.Map", "java.util.Set", "java.util.LinkedHashMap", "java.util.LinkedHashSet");
    /** A client cannot choose the content of these keys. */
    private static final Set<String> CHOSEN_BY_NODES = Set.of("HostPort", "Identity", "MetricColumns");

    HashKeysRule() {
        super("stay fast if the hash codes of their keys collide");
    }

    @Override
    public void check(JavaField field, ConditionEvents events) {
        boolean isOfProducers = field.getOwner().getPackageName().startsWith("dev.seedlog.log");
        if (hasUnorderedKey(field.getType())
                || isOfProducers && field.getRawType().getName().matches("org.agrona.collections.Long.*Hash.*")) {
            events.add(SimpleConditionEvent.violated(field, field.getFullName() + " is slow with colliding keys"));
        }
    }

    private static boolean hasUnorderedKey(JavaType type) {
        if (!(type instanceof JavaParameterizedType generic)) {
            return false;
        }
        JavaClass key = generic.getActualTypeArguments().get(0).toErasure();
        boolean isUnordered = key.getName().startsWith("dev.seedlog.") && key.tryGetMethod("hashCode").isPresent()
                && !key.isAssignableTo(Comparable.class) && !CHOSEN_BY_NODES.contains(key.getSimpleName());
        return isUnordered && HASHED.contains(generic.toErasure().getName())
                || generic.getActualTypeArguments().stream().anyMatch(HashKeysRule::hasUnorderedKey);
    }
}
