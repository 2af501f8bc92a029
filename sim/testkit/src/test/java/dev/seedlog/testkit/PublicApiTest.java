package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** No public or protected signature of the test kit exposes a type from another Seedlog package. */
class PublicApiTest {

    private static final Pattern INNER_TYPE = Pattern.compile("dev\\.seedlog\\.(?!testkit\\.[A-Z])");

    @Test
    void theTestKitShowsNoInnerType() throws Exception {
        List<Class<?>> types = ReflectionSupport.findAllClassesInClasspathRoot(
                Cluster.class.getProtectionDomain().getCodeSource().getLocation().toURI(),
                PublicApiTest::isExported, name -> true);
        assertTrue(types.contains(SeedlogCluster.Builder.class), types::toString);
        assertEquals(List.of(), types.stream().flatMap(PublicApiTest::leaksOf).toList());
    }

    @Test
    void aTypeArgumentOfAnInheritedMethodIsFound() {
        abstract class Base {
            protected abstract List<HostPort> addresses();
        }
        abstract class Leaking extends Base {
        }
        assertEquals(1, leaksOf(Leaking.class).count());
    }

    private static boolean isExported(Class<?> type) {
        return type == null || isVisible(type.getModifiers()) && isExported(type.getEnclosingClass());
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Stream<String> leaksOf(Class<?> type) {
        List<String> signatures = new ArrayList<>(List.of(type.toGenericString() + " extends "
                + type.getGenericSuperclass() + " implements " + List.of(type.getGenericInterfaces())));
        Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(member -> isVisible(member.getModifiers()))
                .map(each -> each instanceof Field f ? f.toGenericString() : ((Executable) each).toGenericString())
                .forEach(signatures::add);
        Stream<Class<?>> parents = Stream.concat(Stream.ofNullable(type.getSuperclass()),
                Stream.of(type.getInterfaces()));
        return Stream.concat(signatures.stream().filter(INNER_TYPE.asPredicate()),
                parents.flatMap(PublicApiTest::leaksOf));
    }
}
