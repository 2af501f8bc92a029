package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.RandomSource;
import dev.seedlog.wire.Payload;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the field values for one fuzzed request. A few values are extreme: at a numeric limit, empty, null,
 * duplicated or very long. The other values are valid, so that the request passes initial validation.
 */
public final class ExtremeValues implements RequestGenerator.Values {

    /** The longest string of the protocol, in bytes. */
    static final int MAX_STRING_BYTES = Short.MAX_VALUE;
    private static final int MAX_ELEMENTS = 100;
    private static final int MAX_BYTES = 70_000;
    private static final List<String> TEXTS = List.of("", " ", "*", "..", ",", "a\nb\u0000", "\ud83d\ude00%s{}", "-1",
            "__consumer_offsets", HostileTopics.DENIED.topic(), "((a{1000}){1000}){1000}", "(".repeat(9_000));

    private final RequestGenerator.Values valid;
    private final RandomSource random;
    private final int oneIn;
    /** The number of long strings and lists that the request may still get, which limits its size. */
    private int largeValues = 2;
    private boolean isRepeating;

    public ExtremeValues(RequestGenerator.Values valid, RandomSource random) {
        this.valid = valid;
        this.random = random;
        this.oneIn = oneOf(2, 5, 12);
    }

    @Override
    public @Nullable Object of(RequestGenerator.Field field) {
        Object value = valid.of(field);
        if (random.nextInt(oneIn) != 0) {
            return value;
        }
        if (field.isStruct()) {
            return field.isList() ? nullOr(0, 2, manyStructs()) : null;
        }
        if (!field.isList()) {
            return extreme(field.type(), value);
        }
        Object element = value instanceof List<?> list && !list.isEmpty() ? list.get(0) : null;
        Object other = extreme(field.type(), element);
        Object repeated = element == null || random.nextInt(2) == 0 ? other : element;
        if (repeated == null || random.nextInt(4) == 0) {
            return nullOr(List.of());
        }
        boolean isLong = repeated.toString().length() > MAX_ELEMENTS;
        return Collections.nCopies(isLong || isRepeating ? 2 : oneOf(1, 2, MAX_ELEMENTS), repeated);
    }

    /** Only one list of structures is long, because nested ones would multiply. */
    private int manyStructs() {
        if (isRepeating || random.nextInt(2) == 0) {
            return 3;
        }
        isRepeating = true;
        return MAX_ELEMENTS;
    }

    private @Nullable Object extreme(Class<?> type, @Nullable Object value) {
        return switch (type.getSimpleName()) {
            case "boolean" -> oneOf(true, false);
            case "byte", "Byte" -> (byte) number(Byte.MAX_VALUE);
            case "short", "Short" -> (short) number(Short.MAX_VALUE);
            case "int", "Integer" -> (int) number(Integer.MAX_VALUE);
            case "long", "Long" -> number(Long.MAX_VALUE);
            case "double" -> oneOf(0.0, -1.0, Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN);
            case "String" -> text(value instanceof String known ? known : "");
            case "Uuid" -> oneOf(Uuid.ZERO, new Uuid(0, 1), new Uuid(random.nextLong(), random.nextLong()));
            case "BufferSlice" -> nullOr(bytes());
            case "Payload" -> nullOr(Payload.of(bytes()));
            default -> throw new IllegalArgumentException("no extreme values of " + type);
        };
    }

    private long number(long max) {
        return oneOf(-max - 1, -2L, -1L, 0L, 1L, 2L, (long) random.nextInt(33), max - 1, max);
    }

    /** A long string starts with the valid value, so that prefixed ACLs still allow it. */
    private @Nullable String text(String known) {
        if (random.nextInt(2) == 0 && largeValues-- > 0) {
            String start = known.length() < MAX_ELEMENTS ? known : "";
            return start + "x".repeat(oneOf(249, 250, MAX_STRING_BYTES - 40, MAX_STRING_BYTES) - start.length());
        }
        return random.nextInt(4) == 0 ? null : TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private BufferSlice bytes() {
        byte[] bytes = new byte[random.nextInt(3) == 0 && largeValues-- > 0 ? MAX_BYTES : oneOf(0, 1, 64)];
        Arrays.fill(bytes, (byte) number(Byte.MAX_VALUE));
        return BufferSlice.of(bytes);
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private @Nullable Object nullOr(Object... others) {
        int choice = random.nextInt(others.length + 1);
        return choice == 0 ? null : others[choice - 1];
    }
}
