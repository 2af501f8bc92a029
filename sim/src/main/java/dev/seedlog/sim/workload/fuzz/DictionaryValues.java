package dev.seedlog.sim.workload.fuzz;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigUpdateMode;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.RequestGenerator.Field;
import dev.seedlog.sim.workload.hostile.ValidValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;

/** Supplies the field values for one request: mostly valid values, and a few alternatives from a dictionary. */
final class DictionaryValues implements RequestGenerator.Values {

    private static final Keyword CONFIG_NAME = Keyword.newKeyword("config-name");
    private static final Keyword CONFIG_VALUE = Keyword.newKeyword("config-value");
    private static final Map<Long, ConfigDefinition> DEFINITIONS = Map.of(
            (long) ConfigResource.BROKER, ConfigDefinition.BROKER, (long) ConfigResource.GROUP, ConfigDefinition.GROUP);

    private final FuzzClient client;
    private final FuzzDictionary dictionary;
    private final ValidValues valid;
    private final int oneIn;
    private @Nullable ConfigKey lastKey;

    /** @param oneIn one in so many fields gets an alternative value */
    DictionaryValues(FuzzClient client, FuzzDictionary dictionary, ValidValues valid, int oneIn) {
        this.client = client;
        this.dictionary = dictionary;
        this.valid = valid;
        this.oneIn = oneIn;
    }

    @Override
    public @Nullable Object of(Field field) {
        List<?> choices = lookUp(dictionary.always(), field);
        if (choices.isEmpty() && client.oneIn(oneIn)) {
            choices = lookUp(dictionary.sometimes(), field);
            choices = choices.isEmpty() ? defaultAlternatives(field) : choices;
        }
        if (choices.isEmpty()) {
            return valid.of(field);
        }
        if (field.isList() && !field.isStruct()) {
            List<Object> elements = new ArrayList<>();
            for (int i = client.oneOf(List.of(0, 1, 1, 1, 2, 3)); i > 0; i--) {
                elements.add(convert(field, client.oneOf(choices)));
            }
            return elements.contains(null) ? null : elements;
        }
        return convert(field, client.oneOf(choices));
    }

    private static List<?> lookUp(Map<?, ?> values, Field field) {
        for (String name : field.lookupNames()) {
            if (values.get(name) instanceof List<?> choices) {
                return choices;
            }
        }
        return List.of();
    }

    private static List<?> defaultAlternatives(Field field) {
        return switch (field.type().getSimpleName()) {
            case "boolean" -> List.of(true, false);
            case "String" -> Arrays.asList(null, "", "fuzz-other", FuzzClient.TOPIC, FuzzClient.COMPACTED_TOPIC);
            case "Uuid" -> List.of("", "unknown", FuzzClient.TOPIC, FuzzClient.COMPACTED_TOPIC);
            case "BufferSlice" -> List.of("", "fuzz");
            case "Payload" -> List.of();
            default -> field.isStruct() ? Arrays.asList(null, 0L, 1L, 2L, 2L) : List.of(-2L, -1L, 0L, 1L, 2L, 3L, 5L);
        };
    }

    private @Nullable Object convert(Field field, @Nullable Object value) {
        if (CONFIG_NAME.equals(value)) {
            return pickConfigName();
        } else if (CONFIG_VALUE.equals(value)) {
            return lastKey == null ? null : lastKey.defaultText();
        } else if (value instanceof Number number) {
            return switch (field.type().getSimpleName()) {
                case "byte", "Byte" -> number.byteValue();
                case "short", "Short" -> number.shortValue();
                case "long", "Long" -> number.longValue();
                case "double" -> number.doubleValue();
                default -> number.intValue();
            };
        } else if (value instanceof String text && field.type() == Uuid.class) {
            return text.isEmpty() ? Uuid.ZERO : client.topicId(text);
        } else if (value instanceof String text && field.type() == BufferSlice.class) {
            return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
        }
        return value;
    }

    /** Picks a setting of the dictionary's resource type. Prefers settings that can change at run time. */
    private String pickConfigName() {
        Object type = ((List<?>) requireNonNull(dictionary.always().get("resourceType"))).get(0);
        ConfigDefinition definition = DEFINITIONS.getOrDefault(type, ConfigDefinition.TOPIC);
        boolean isBroker = definition == ConfigDefinition.BROKER;
        boolean isAnyKey = !isBroker || client.oneIn(5);
        ConfigKey picked = client.oneOf(definition.keys().stream()
                .filter(key -> isAnyKey || key.updateMode() != ConfigUpdateMode.READ_ONLY).toList());
        lastKey = picked;
        return (isBroker && client.oneIn(3) ? client.oneOf(List.of("listener.name.guests.", "listener.name.controller.",
                "listener.name.guests.plain.", "listener.name.")) : "") + picked.name();
    }
}
