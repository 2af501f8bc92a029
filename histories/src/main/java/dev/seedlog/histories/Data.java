package dev.seedlog.histories;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Normalizes free-form values, so that equivalent data compares as equal. */
final class Data {

    private Data() {
    }

    /**
     * Converts integers to {@link Long} and copies collections, whose order is kept.
     *
     * @throws IllegalArgumentException if EDN cannot represent the value
     */
    static @Nullable Object plain(@Nullable Object value) {
        if (value == null || value instanceof Long || value instanceof String || value instanceof Boolean
                || value instanceof Keyword || value instanceof Double || value instanceof BigInteger
                || value instanceof BigDecimal || value instanceof Character || value instanceof Tagged) {
            return value;
        }
        if (value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return ((Number) value).longValue();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, held) -> copy.put(plain(key), plain(held)));
            return Collections.unmodifiableMap(copy);
        }
        if (value instanceof Set<?> set) {
            Set<Object> copy = new LinkedHashSet<>();
            set.forEach(held -> copy.add(plain(held)));
            return Collections.unmodifiableSet(copy);
        }
        if (value instanceof Collection<?> all) {
            List<Object> copy = new ArrayList<>(all.size());
            all.forEach(held -> copy.add(plain(held)));
            return Collections.unmodifiableList(copy);
        }
        throw new IllegalArgumentException("a history cannot hold a " + value.getClass().getName());
    }
}
