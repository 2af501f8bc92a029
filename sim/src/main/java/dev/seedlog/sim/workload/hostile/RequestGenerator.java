package dev.seedlog.sim.workload.hostile;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireEncodingException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.RequestHeader;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a request of any API and version using the protocol message builders. A value is left out if the version
 * cannot encode it, so a new API or version needs no change here.
 */
public final class RequestGenerator {

    /** The value of a field that keeps its default. */
    public static final Object DEFAULT = new Object();

    private static final ClassValue<List<Method>> SETTERS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> builder) {
            return settersOf(builder);
        }
    };

    private final Api api;
    private final short version;
    private final Values values;

    /**
     * A field of a request.
     *
     * @param struct the simple name of the class that has it
     * @param type its class; for a list, that of the elements
     */
    public record Field(Api api, String struct, String name, Class<?> type, boolean isList) {

        /** The names under which a value for this field is looked up, from the most specific to the least. */
        public List<String> lookupNames() {
            return List.of(struct + "." + name, api.apiName() + "." + name, name);
        }

        /** Whether the field or its elements have fields of their own. */
        public boolean isStruct() {
            return WireMessage.class.isAssignableFrom(type);
        }
    }

    /** Chooses the content of requests. */
    @FunctionalInterface
    public interface Values {

        /** The value of a field, null or {@link #DEFAULT}. Structures can be given as their number, by default 1. */
        @Nullable Object of(Field field);
    }

    private RequestGenerator(Api api, short version, Values values) {
        this.api = api;
        this.version = version;
        this.values = values;
    }

    /** A request that can be encoded in this version. */
    public static WireMessage generate(Api api, short version, Values values) {
        try {
            return new RequestGenerator(api, version, values).struct(
                    Class.forName(RequestHeader.class.getPackageName() + "." + api.apiName() + "Request"));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException("failed to generate " + api + " in version " + version, e);
        }
    }

    private WireMessage struct(Class<?> type) throws ReflectiveOperationException {
        Object builder = type.getMethod("builder").invoke(null);
        Method build = builder.getClass().getMethod("build");
        Method toBuilder = type.getMethod("toBuilder");
        WireMessage struct = (WireMessage) build.invoke(builder);
        for (Method setter : SETTERS.get(builder.getClass())) {
            Object value = valueOf(fieldOf(type, setter));
            if (value != DEFAULT) {
                WireMessage changed = (WireMessage) build.invoke(setter.invoke(toBuilder.invoke(struct), value));
                struct = canEncode(changed) ? changed : struct;
            }
        }
        return struct;
    }

    /** Sorted, because the JVM returns methods in any order. */
    private static List<Method> settersOf(Class<?> builder) {
        return Arrays.stream(builder.getMethods())
                .filter(method -> method.getReturnType() == builder && !method.getName().equals("unknownTaggedFields"))
                .sorted(Comparator.comparing(Method::getName)).toList();
    }

    private Field fieldOf(Class<?> struct, Method setter) {
        boolean isList = setter.getParameterTypes()[0] == List.class;
        Class<?> type = isList
                ? (Class<?>) ((ParameterizedType) setter.getGenericParameterTypes()[0]).getActualTypeArguments()[0]
                : setter.getParameterTypes()[0];
        return new Field(api, struct.getSimpleName(), setter.getName(), type, isList);
    }

    private @Nullable Object valueOf(Field field) throws ReflectiveOperationException {
        Object value = values.of(field);
        if (!field.isStruct() || value == null || value instanceof List) {
            return value;
        }
        List<WireMessage> structs = new ArrayList<>();
        for (int count = value == DEFAULT ? 1 : (Integer) value; count > 0; count--) {
            structs.add(struct(field.type()));
        }
        if (field.isList()) {
            return structs;
        }
        return structs.isEmpty() ? DEFAULT : structs.get(0);
    }

    private boolean canEncode(WireMessage struct) {
        try {
            struct.sizeBytes(version);
            return true;
        } catch (WireEncodingException e) {
            return false;
        }
    }
}
